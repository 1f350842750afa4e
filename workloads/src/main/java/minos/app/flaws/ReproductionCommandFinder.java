package minos.app.flaws;

import java.util.Set;
import minos.raft.flaw.FlawVisibility;
import minos.raft.flaw.Flaws;
import minos.text.MinosCommandName;

/**
 * Finds the command that reproduces a flaw: a deliberate bug in the reference store. Prefers {@code
 * minos run}, then {@code minos hunt} or a scenario test.
 */
final class ReproductionCommandFinder {
  /** Flaws that {@code minos run} finds within four seeds of 60 s each. */
  static final Set<String> FOUND_BY_RUN =
      Set.of(
          "CL01", "CL03", "CL06", "CL08", "CL09", "CM07", "EL18", "RD01", "RD02", "RD12", "RP01",
          "SM01", "SN01");

  private ReproductionCommandFinder() {}

  static String command(String flaw) {
    if (FOUND_BY_RUN.contains(flaw)) {
      return MinosCommandName.get() + " run --in sim --flaw " + flaw + " --time 60s --runs 20";
    }
    return needsScenarioTest(flaw)
        ? "mvn -pl node-image -am test -Dtest=FlawScenarioTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false"
        : MinosCommandName.get() + " hunt --flaw " + flaw;
  }

  private static boolean needsScenarioTest(String flaw) {
    Set<FlawVisibility> visibleTo = Flaws.byId(flaw).orElseThrow().card().shows();
    return visibleTo.contains(FlawVisibility.SCENE);
  }

  /** A note on what to expect from {@link #command}. */
  static String remark(String flaw) {
    if (FOUND_BY_RUN.contains(flaw)) {
      return "fails for some of these seeds";
    }
    return needsScenarioTest(flaw)
        ? "no run exposes it, only this test does"
        : "prints the first run that exposes it";
  }
}
