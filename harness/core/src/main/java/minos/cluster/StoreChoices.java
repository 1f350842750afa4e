package minos.cluster;

import java.util.Map;

/**
 * The user's choices among the variants of a store.
 *
 * @param variables values by name, as in {@code --var sync=never}
 * @param counts numbers of nodes by role; the empty name means the first role that clients talk to
 */
public record StoreChoices(Map<String, String> variables, Map<String, Integer> counts) {
  public static final StoreChoices NONE = new StoreChoices(Map.of(), Map.of());
}
