package minos.cli.suite;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import minos.cli.BadArguments;
import minos.cluster.SystemUnderTest;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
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
    return tests.computeIfAbsent(one.classname() + " " + one.group(), test -> obstacle(one));
  }

  private Optional<String> obstacle(SuiteCase one) {
    try {
      CaseParser.RunnableCase meaning = options.parse(one);
      Optional<String> noWorld =
          worlds.computeIfAbsent(
              one.option(SuiteCase.SYSTEM) + " " + one.option(SuiteCase.WORLD),
              world -> meaning.system().unavailable(meaning.world()));
      if (noWorld.isPresent()) {
        return noWorld;
      }
      // Throws if, for example, this kernel does not support a fault.
      Test test = meaning.test(0);
      return one.ifAvailable() ? unpromisedFault(test, meaning.system()) : Optional.empty();
    } catch (BadArguments e) {
      return Optional.of(withoutPlace(one, String.valueOf(e.getMessage())));
    }
  }

  /**
   * Removes the file name and line number from a message, so that equal reasons can be counted
   * together.
   */
  private static String withoutPlace(SuiteCase one, String message) {
    String place = one.where() + ": ";
    return message.startsWith(place) ? message.substring(place.length()) : message;
  }

  private static Optional<String> unpromisedFault(Test test, SystemUnderTest system) {
    return NamedFaults.of(test.faults().kinds(), FaultSupport.of(system, test.deployment()))
        .stream()
        .flatMap(kind -> system.promisesNothingUnder(kind.family().label()).stream())
        .findFirst();
  }
}
