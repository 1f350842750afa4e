package minos.suite;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces the store in a suite's file with the one on the command line.
 *
 * @param options of {@code minos run}, by name without dashes; empty to keep those in the file
 * @param worlds that the store runs in, the preferred one first
 * @param nodes the value of {@code --nodes} if the store decides it, as one without peers or with
 *     roles does
 */
public record StoreOverride(
    Map<String, String> options, List<String> worlds, Optional<String> nodes) {
  /** An override that changes nothing. */
  public static final StoreOverride NONE = new StoreOverride(Map.of(), List.of(), Optional.empty());

  private static final String FLAW = "flaw";
  private static final String NODES = "nodes";

  /** Options that apply only to the store in the file. */
  private static final List<String> OF_ANOTHER_STORE = List.of(SuiteCase.PROGRAM, "image", "var");

  /** Whether this override changes nothing. */
  public boolean isNone() {
    return options.isEmpty();
  }

  /**
   * Returns a copy of the case for the chosen store; the copy is skipped if that store does not
   * support it.
   *
   * @return empty if the case plants a bug, which only the store in the file has
   */
  public Optional<SuiteCase> applyTo(SuiteCase one) {
    if (isNone()) {
      return Optional.of(one);
    }
    if (!one.option(FLAW).isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> chosen = new LinkedHashMap<>(one.options());
    boolean isSameStore =
        Stream.of(SuiteCase.SYSTEM, SuiteCase.PROGRAM)
            .allMatch(name -> one.option(name).equals(options.getOrDefault(name, "")));
    if (options.containsKey(SuiteCase.SYSTEM) && !isSameStore) {
      OF_ANOTHER_STORE.forEach(chosen::remove);
    }
    if (!worlds.contains(one.option(SuiteCase.WORLD))) {
      chosen.put(SuiteCase.WORLD, worlds.getFirst());
    }
    nodes.ifPresent(own -> chosen.put(NODES, own));
    chosen.putAll(options);
    if (!chosen.getOrDefault(SuiteCase.WORLD, "").equals(SuiteCase.SIMULATED)) {
      chosen.remove(SuiteCase.SWARM);
    }
    boolean isGenerated = one.name().equals(SuitePlan.name(one.options()));
    return Optional.of(
        new SuiteCase(
            one.suite(),
            isGenerated ? SuitePlan.name(chosen) : one.name(),
            CaseMatrix.seedLast(chosen),
            one.expects(),
            true,
            one.where()));
  }
}
