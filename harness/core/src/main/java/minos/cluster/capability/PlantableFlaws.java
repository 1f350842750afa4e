package minos.cluster.capability;

import java.util.Map;
import java.util.Set;

/** The known bugs that can be planted in a system. */
public interface PlantableFlaws {
  /** In {@link #sights}, marks a flaw that needs a dedicated test, since no run reveals it. */
  String SCENE = "scene";

  /** In {@link #sights}, marks a flaw that is visible to clients. */
  String CLIENTS = "clients";

  /** The flaws that can be planted, by id, with one sentence each; usually none. */
  default Map<String, String> flaws() {
    return Map.of();
  }

  /** Where each flaw is visible, such as {@link #CLIENTS} or {@link #SCENE}; empty if unknown. */
  default Map<String, Set<String>> sights() {
    return Map.of();
  }
}
