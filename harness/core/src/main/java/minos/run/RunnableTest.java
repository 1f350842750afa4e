package minos.run;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import minos.check.Checker;
import minos.cluster.Capability;
import minos.cluster.StartProgress;
import minos.cluster.SystemUnderTest;
import minos.cluster.capability.StoreFaults;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.time.RealTime;
import minos.time.Time;
import minos.time.VirtualTime;

/** A test with its resolved workload and system; the input of every run. */
public record RunnableTest(Test test, Workload workload, SystemUnderTest system) {
  public RunnableTest withTest(Test newTest) {
    return new RunnableTest(newTest, workload, system);
  }

  /** Creates the clock and the event loop of a run. */
  public Time newEventLoop() {
    return test.isSimulated() ? new VirtualTime() : new RealTime();
  }

  /**
   * What the system needs to start the cluster.
   *
   * @param runName name of the run
   * @param keep whether to keep the cluster when it is closed
   * @param checksInvariants whether the cluster checks its own invariants, if it can
   */
  public SystemUnderTest.Setup setup(String runName, boolean keep, boolean checksInvariants) {
    Set<Capability> requiredCapabilities =
        test.faults().scheduledKinds(faultSupport(/* missingCapabilities= */ Map.of())).stream()
            .flatMap(kind -> kind.faults().stream())
            .map(Fault::requiredCapability)
            .collect(Collectors.toCollection(TreeSet::new));
    return new SystemUnderTest.Setup(
        runName,
        test.deployment(),
        test.seed(PartSeeds.Part.NETWORK),
        test.clients().workload(),
        requiredCapabilities,
        checksInvariants,
        keep,
        /* logs= */ Optional.empty(),
        StartProgress.NONE,
        test.clients().settings().values());
  }

  /**
   * The faults that the system supports in this test.
   *
   * @param missingCapabilities capabilities that the running servers turned out to lack, each with
   *     the reason
   */
  public FaultSupport faultSupport(Map<Capability, String> missingCapabilities) {
    return FaultSupport.of(system, test.deployment()).without(missingCapabilities);
  }

  /** The plan of a run on a started cluster. */
  public RunPlan plan(StoreFaults cluster) {
    return plan(faultSupport(cluster.lacks()));
  }

  public RunPlan plan(FaultSupport support) {
    return RunPlan.of(test, workload, support, system);
  }

  public Checker checker() {
    return RunChecker.of(workload, test.workloadOptions());
  }
}
