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
  private final CaseParser options;
  private final Map<String, Optional<String>> worlds = new HashMap<>();
  private final Map<String, Optional<String>> tests = new HashMap<>();

  CasePrerequisiteCheck(CaseParser options) {
    this.options = options;
  }

  /** The reason in one line; empty if the case can run. */
  Optional<String> of(SuiteCase one) {
    return tests.computeIfAbsent(
        String.join(" ", one.classname(), one.group(), one.option(SuiteCase.FAULTS)),
        test -> obstacle(one));
  }

  private Optional<String> obstacle(SuiteCase one) {
    try {
      ResolvedRun resolved = options.resolve(one);
      World world = resolved.options().get(RunOptions.IN);
      Optional<String> noWorld =
          worlds.computeIfAbsent(
              one.option(SuiteCase.SYSTEM) + " " + one.option(SuiteCase.WORLD),
              key -> resolved.system().unavailable(world));
      if (noWorld.isPresent()) {
        return noWorld;
      }
      // Throws if, for example, this kernel does not support a fault.
      Test test = resolved.test(world, 0);
      return one.ifAvailable() ? unpromisedFault(test, resolved.system()) : Optional.empty();
    } catch (BadArguments e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static Optional<String> unpromisedFault(Test test, SystemUnderTest system) {
    return test.faults().resolve(FaultSupport.of(system, test.deployment())).stream()
        .flatMap(kind -> system.promisesNothingUnder(kind.family().label()).stream())
        .findFirst();
  }
}
