package minos.suite;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces the store in a suite's file with the store on the command line.
 *
 * @param options the {@code minos run} options, by name without dashes; empty to keep the options
 *     in the file
 * @param worlds the worlds that the store runs in, such as {@code docker}; the preferred world
 *     first
 * @param fixedNodeCount the value of {@code --nodes} if the store fixes it, for example because it
 *     has no peers or has roles
 */
public record StoreOverride(
    Map<String, String> options, List<String> worlds, Optional<String> fixedNodeCount) {
  /** An override that changes nothing. */
  public static final StoreOverride NONE = new StoreOverride(Map.of(), List.of(), Optional.empty());

  private static final String FLAW = "flaw";
  private static final String NODES = "nodes";

  /** Options that apply only to the store in the file. */
  private static final List<String> STORE_SPECIFIC_OPTIONS =
      List.of(SuiteCase.PROGRAM, "image", "var");

  /** Whether this override changes nothing. */
  public boolean isNone() {
    return options.isEmpty();
  }

  /**
   * Returns a copy of the case for the new store. The copy is optional, so it is skipped if that
   * store cannot run it.
   *
   * @return empty if the case plants a bug, which works only in the original store
   */
  public Optional<SuiteCase> applyTo(SuiteCase testCase) {
    if (isNone()) {
      return Optional.of(testCase);
    }
    if (!testCase.option(FLAW).isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> newOptions = new LinkedHashMap<>(testCase.options());
    boolean isSameStore =
        Stream.of(SuiteCase.SYSTEM, SuiteCase.PROGRAM)
            .allMatch(name -> testCase.option(name).equals(options.getOrDefault(name, "")));
    if (options.containsKey(SuiteCase.SYSTEM) && !isSameStore) {
      STORE_SPECIFIC_OPTIONS.forEach(newOptions::remove);
    }
    if (!worlds.contains(testCase.option(SuiteCase.WORLD))) {
      newOptions.put(SuiteCase.WORLD, worlds.getFirst());
    }
    fixedNodeCount.ifPresent(fixedNodes -> newOptions.put(NODES, fixedNodes));
    newOptions.putAll(options);
    if (!newOptions.getOrDefault(SuiteCase.WORLD, "").equals(SuiteCase.SIMULATED)) {
      newOptions.remove(SuiteCase.SWARM); // exists only in the simulation
    }
    boolean hasGeneratedName = testCase.name().equals(SuitePlan.caseName(testCase.options()));
    return Optional.of(
        new SuiteCase(
                testCase.suite(),
                hasGeneratedName ? SuitePlan.caseName(newOptions) : testCase.name(),
                CaseMatrix.withSeedLast(newOptions),
                testCase.expectation(),
                /* isOptional= */ true,
                testCase.location())
            .withValidRunLimit(testCase.validRunLimit()));
  }
}
