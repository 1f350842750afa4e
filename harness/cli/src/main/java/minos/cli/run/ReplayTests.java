package minos.cli.run;

import java.nio.file.Files;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import minos.cli.ArgumentChecks;
import minos.cli.BadArguments;
import minos.cli.InstalledExtensions;
import minos.cli.options.HostsOption;
import minos.cli.options.ResolvedRun;
import minos.cluster.ClusterFailed;
import minos.cluster.Deployment;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.FaultSupport;
import minos.fault.schedule.FaultScript;
import minos.results.FileAccessException;
import minos.results.RecordedRun;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.run.FaultSelection;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Test;
import minos.scenario.TimedSearch;
import minos.shrink.RunSchedule;

/**
 * Makes the test that repeats a recorded run, in its own world or in another.
 *
 * @param worldOptions the world and the hosts, if the user chose them
 * @param slowdownFactor stretches all times of a run that moves to another world
 */
record ReplayTests(
    InstalledExtensions extensions, RunDescription worldOptions, int slowdownFactor) {
  /** The default test with that seed. */
  Test testFor(long seed) throws BadArguments {
    ResolvedRun defaultRun = ResolvedRun.of(RunDescription.EMPTY, extensions);
    return defaultRun.toTest(
        requireAvailable(defaultRun.system(), worldOptions.world().orElse(World.SIM)), seed);
  }

  Test testFor(RunFolder folder) throws BadArguments, FileAccessException {
    Test test = RunInfo.read(folder).test();
    World targetWorld =
        requireAvailable(
            extensions.system(test.deployment()),
            worldOptions.world().orElse(test.deployment().world()));
    if (targetWorld == test.deployment().world() && slowdownFactor > 1) {
      throw new BadArguments(
          "--slower applies only when the run moves from sim to docker or back; drop it");
    }
    if (targetWorld != test.deployment().world() || worldOptions.has(RunOptions.HOSTS)) {
      return inOtherWorld(RecordedRun.read(folder), targetWorld);
    }
    boolean isScripted =
        test.clients().ops().isPresent()
            || test.faults().script().filter(FaultScript::isScenario).isPresent();
    if (test.isSimulated() || isScripted) {
      return test;
    }
    boolean hasRecordingToReplay =
        targetWorld.relaysMessages() || Files.exists(folder.faultsFile());
    return hasRecordingToReplay ? withRecordedFaults(RecordedRun.read(folder)) : test;
  }

  /**
   * Creates a test with the recorded faults. If the faults track the leader and Minos chooses the
   * node of each operation, clients generate new operations, since the leader may differ.
   * Otherwise, a world that relays messages replays the recorded operations, too, since generation
   * depends on timing; any other world repeats the original test.
   */
  private Test withRecordedFaults(RecordedRun run) throws BadArguments {
    Test test = run.testWithoutUnusedBallast();
    SystemUnderTest system = extensions.system(test.deployment());
    RunSchedule schedule = TimedSearch.schedule(run, system);
    Optional<FaultScript> scenarioScript =
        schedule
            .script(/* repeats= */ false)
            .filter(FaultScript::isScenario)
            .map(FaultScript::withDamageAnywhere);
    if (scenarioScript.isEmpty() || !system.clientsSwitchNodes()) {
      return test.deployment().world().relaysMessages() ? schedule.toTest(test) : run.info().test();
    }
    // A run that stopped early at a violation has no later faults, so the replay can end there.
    Duration shortenedTime =
        Duration.ofNanos(schedule.endNanos()).plusSeconds(2).truncatedTo(ChronoUnit.SECONDS);
    boolean hasBallast = test.clients().settings().ballastBytes().isPresent();
    boolean keepsFullTime = hasBallast || shortenedTime.compareTo(test.time()) > 0;
    return test.with(test.faults().withScript(scenarioScript))
        .withTime(keepsFullTime ? test.time() : shortenedTime);
  }

  static World requireAvailable(SystemUnderTest system, World requested) throws BadArguments {
    try {
      return WorldChoice.of(system, requested).world();
    } catch (ClusterFailed e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Creates a test that repeats the recorded faults in another world; a fault that hit the leader
   * hits the leader there, too.
   */
  private Test inOtherWorld(RecordedRun run, World targetWorld) throws BadArguments {
    List<FaultScript.Entry> faults =
        run.faults().stream()
            .map(entry -> entry.retargetLeader().mapTimes(at -> slowdownFactor * at))
            .toList();
    Test test = run.info().test();
    Deployment targetDeployment =
        test.deployment()
            .in(targetWorld)
            .on(HostsOption.forNodes(worldOptions, targetWorld, test.deployment().nodes()));
    Optional<FaultScript> script =
        faults.isEmpty()
            ? Optional.empty()
            : Optional.of(new FaultScript(run.folder().faultsFile().toString(), faults));
    FaultSelection selection = test.faults().withScript(script);
    FaultSupport support = FaultSupport.of(extensions.system(targetDeployment), targetDeployment);
    // Throws if the target world does not support one of the faults.
    ArgumentChecks.parseOrReject(
        "in " + targetWorld.label() + ": ", () -> selection.resolve(support));
    Duration time = test.time().multipliedBy(slowdownFactor);
    return test.with(targetDeployment)
        .with(test.clients().slowedBy(slowdownFactor))
        .with(selection)
        .withTime(script.map(it -> it.runTime(time)).orElse(time));
  }
}
