package minos.cluster;

import java.util.Map;
import java.util.Optional;

/**
 * Stores that can be tested in several versions, each a system named {@code store@version}. Found
 * by {@link java.util.ServiceLoader}.
 */
public interface VersionedSystems {
  /** All systems by name, with one sentence each; the newest version of each store comes last. */
  Map<String, String> summaries();

  /**
   * Finds a system; a store without a version means its newest one.
   *
   * @return empty if there is no such store
   * @throws IllegalArgumentException with one clear line for the user if the store does not have
   *     that version
   */
  Optional<SystemUnderTest> find(String name);
}
