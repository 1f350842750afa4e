package minos.suite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.run.RunDescription;
import minos.run.RunOptions;

/**
 * Replaces the store in a suite's file with the store on the command line.
 *
 * @param options the {@code minos run} options, by name without dashes; empty to keep the options
 *     in the file
 * @param worlds the worlds that the store runs in, such as {@code docker}; the preferred world
 *     first
 * @param fixedNodeCount the value of {@code --nodes} if the store fixes it, for example because it
 *     has no peers or has roles
 * @param variableNames the variables that the store has
 * @param defaultWorkload the workload for the cases that name none, if the store has its own
 */
public record StoreOverride(
    Map<String, String> options,
    List<String> worlds,
    Optional<String> fixedNodeCount,
    Set<String> variableNames,
    Optional<String> defaultWorkload) {
  /** An override that changes nothing. */
  public static final StoreOverride NONE =
      new StoreOverride(Map.of(), List.of(), Optional.empty(), Set.of(), Optional.empty());

  private static final String FLAW = "flaw";
  private static final String NODES = "nodes";

  private static final String IMAGE = "image";
  private static final String VAR = "var";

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
    if (namesOtherStore(testCase)) {
      newOptions.remove(SuiteCase.PROGRAM);
    }
    if (hasForeignImage(testCase)) {
      newOptions.remove(IMAGE);
    }
    if (!worlds.contains(testCase.option(SuiteCase.WORLD))) {
      newOptions.put(SuiteCase.WORLD, worlds.getFirst());
    }
    fixedNodeCount.ifPresent(fixedNodes -> newOptions.put(NODES, fixedNodes));
    if (testCase.option(SuiteCase.WORKLOAD).equals(RunDescription.EMPTY.get(RunOptions.WORKLOAD))) {
      defaultWorkload.ifPresent(workload -> newOptions.put(SuiteCase.WORKLOAD, workload));
    }
    newOptions.putAll(options);
    Map<String, String> variables = variablesOf(testCase);
    if (variables.isEmpty()) {
      newOptions.remove(VAR);
    } else {
      newOptions.put(VAR, RunOptions.VAR.print(variables));
    }
    if (!newOptions.getOrDefault(SuiteCase.WORLD, "").equals(SuiteCase.SIMULATED)) {
      newOptions.remove(SuiteCase.SWARM); // exists only in the simulation
    }

    return Optional.of(
        new SuiteCase(
                testCase.suite(),
                testCase.hasGeneratedName() ? SuitePlan.caseName(newOptions) : testCase.name(),
                CaseMatrix.withSeedLast(newOptions),
                testCase.expectation(),
                /* isOptional= */ true,
                testCase.location())
            .withValidRunLimit(testCase.validRunLimit()));
  }

  /** A phrase for each option of a case that the new store cannot have. */
  public List<String> droppedOptions(SuiteCase testCase) {
    List<String> dropped = new ArrayList<>();
    testCase.variables().keySet().stream()
        .filter(name -> !variablesOf(testCase).containsKey(name))
        .forEach(name -> dropped.add("'var' sets " + name + ", which this store does not have"));
    if (hasForeignImage(testCase) && !options.containsKey(IMAGE)) {
      dropped.add("'image' is that of another store; use --image");
    }
    String world = testCase.option(SuiteCase.WORLD);
    if (!isNone()
        && !worlds.contains(world)
        && !testCase.isSimulated()
        && !options.containsKey(SuiteCase.WORLD)) {
      dropped.add(
          "this store does not run in %s, so those cases run in %s"
              .formatted(world, worlds.getFirst()));
    }
    fixedNodeCount
        .filter(count ->
            !count.equals("1")
                && !count.equals(testCase.option(NODES))
                && !options.containsKey(NODES))
        .ifPresent(count ->
            dropped.add(
                "all cases run on %s nodes, the 'count' in the description".formatted(count)));
    return dropped;
  }

  /** Without a system, the image may be one of the reference store. */
  private boolean hasForeignImage(SuiteCase testCase) {
    String system = testCase.option(SuiteCase.SYSTEM);
    return !testCase.option(IMAGE).isEmpty()
        && (namesOtherStore(testCase)
            || !system.equals(options.getOrDefault(SuiteCase.SYSTEM, system)));
  }

  /** A case that names no store is written for the one on the command line. */
  private boolean namesOtherStore(SuiteCase testCase) {
    boolean namesNoStore =
        options.containsKey(SuiteCase.PROGRAM)
            && testCase.option(SuiteCase.PROGRAM).isEmpty()
            && List.of(
                    RunDescription.EMPTY.get(RunOptions.SYSTEM),
                    options.getOrDefault(SuiteCase.SYSTEM, ""))
                .contains(testCase.option(SuiteCase.SYSTEM));
    boolean isSameStore =
        Stream.of(SuiteCase.SYSTEM, SuiteCase.PROGRAM)
            .allMatch(name -> testCase.option(name).equals(options.getOrDefault(name, "")));
    return options.containsKey(SuiteCase.SYSTEM) && !isSameStore && !namesNoStore;
  }

  /** The command line replaces only the variables that it sets. */
  private Map<String, String> variablesOf(SuiteCase testCase) {
    Map<String, String> variables = new LinkedHashMap<>(testCase.variables());
    if (namesOtherStore(testCase)) {
      variables.keySet().retainAll(variableNames);
    }
    variables.putAll(testCase.with(VAR, options.getOrDefault(VAR, "")).variables());
    return variables;
  }
}
