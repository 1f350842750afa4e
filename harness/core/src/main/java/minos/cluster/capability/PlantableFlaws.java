package minos.cluster.capability;

import java.util.Map;
import java.util.Set;

/** The flaws of a system: known bugs that can be planted in it on purpose. */
public interface PlantableFlaws {
  /** In {@link #sights}, marks a flaw that needs a dedicated test, since no run reveals it. */
  String SCENE = "scene";

  /** In {@link #sights}, marks a flaw that is visible to clients. */
  String CLIENTS = "clients";

  /** The flaws that can be planted, by id, with one sentence each; usually none. */
  default Map<String, String> flaws() {
    return Map.of();
  }

  /** By flaw id, what can reveal the flaw, such as {@link #CLIENTS}; empty if unknown. */
  default Map<String, Set<String>> sights() {
    return Map.of();
  }
}
