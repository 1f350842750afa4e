package minos.store.description;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The lines in the output of servers that a store description names.
 *
 * @param triggers those that faults should follow
 */
public record LogLines(List<Pattern> triggers) {}
