package minos.cluster;

import java.util.Map;

/**
 * The variables and node counts that the user chose for a store.
 *
 * @param variables values by name, as in {@code --var sync=never}
 * @param nodeCounts node counts by role; the key "" means the first client-facing role
 */
public record StoreChoices(Map<String, String> variables, Map<String, Integer> nodeCounts) {
  public static final StoreChoices NONE = new StoreChoices(Map.of(), Map.of());
}
