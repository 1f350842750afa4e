package minos.cli.suite;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import minos.cli.BadArguments;
import minos.cli.options.ResolvedRun;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.FaultSupport;
import minos.run.RunOptions;
import minos.run.Test;
import minos.suite.SuiteCase;

/** Finds out why a case cannot run on this machine or with its store. */
final class CasePrerequisiteCheck {
  private final CaseParser parser;
  private final Map<String, Optional<String>> obstaclesBySystemAndWorld = new HashMap<>();
  private final Map<String, Optional<String>> obstaclesByTest = new HashMap<>();

  CasePrerequisiteCheck(CaseParser parser) {
    this.parser = parser;
  }

  /** Returns, in one line, why the case cannot run; empty if it can. */
  Optional<String> whyUnavailable(SuiteCase testCase) {
    String cacheKey =
        String.join(
            " ",
            testCase.systemAndWorkloadId(),
            testCase.nameWithoutSeeds(),
            testCase.option(SuiteCase.FAULTS));
    return obstaclesByTest.computeIfAbsent(cacheKey, key -> findObstacle(testCase));
  }

  private Optional<String> findObstacle(SuiteCase testCase) {
    try {
      ResolvedRun resolved = parser.resolve(testCase);
      World world = resolved.options().get(RunOptions.WORLD);
      Optional<String> worldObstacle =
          obstaclesBySystemAndWorld.computeIfAbsent(
              testCase.option(SuiteCase.SYSTEM) + " " + testCase.option(SuiteCase.WORLD),
              key -> resolved.system().unavailable(world));
      if (worldObstacle.isPresent()) {
        return worldObstacle;
      }
      // Throws if, for example, this kernel does not support a fault.
      Test test = resolved.toTest(world, /* seed= */ 0);
      return testCase.isOptional() ? noGuaranteeReason(test, resolved.system()) : Optional.empty();
    } catch (BadArguments e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Why the store guarantees nothing under one of the test's faults; empty if there is no such
   * fault.
   */
  private static Optional<String> noGuaranteeReason(Test test, SystemUnderTest system) {
    return test.faults().resolve(FaultSupport.of(system, test.deployment())).stream()
        .flatMap(fault -> system.promisesNothingUnder(fault.family().label()).stream())
        .findFirst();
  }
}
