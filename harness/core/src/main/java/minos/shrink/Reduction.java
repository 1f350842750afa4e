package minos.shrink;

/**
 * A smaller schedule to try.
 *
 * @param description a few words on what is kept or removed
 */
public record Reduction(String description, RunSchedule schedule) {}
