package minos.shrink;

/**
 * A smaller schedule to try.
 *
 * @param what is left or removed, in a few words
 */
public record Reduction(String what, RunSchedule schedule) {}
