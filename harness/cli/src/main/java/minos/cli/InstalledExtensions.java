package minos.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.anomaly.Isolation;
import minos.cluster.Deployment;
import minos.cluster.StoreChoices;
import minos.cluster.SystemUnderTest;
import minos.cluster.VersionedSystems;
import minos.run.Test;
import minos.run.Workload;
import minos.run.WorkloadSource;
import minos.text.ClosestMatch;

/** Workloads, systems and commands that other modules add. */
public interface InstalledExtensions {
  String LINEARIZABLE = "linearizable";
  String SEQUENTIAL = "sequential";

  /** Prefix in the names of consistency models that limit how stale a read may be. */
  String STALENESS_PREFIX = "bounded-staleness:";

  List<Workload> workloads();

  List<SystemUnderTest> systems();

  List<Subcommand> subcommands();

  /** Stores that can be tested in several versions; each version is a system. */
  default List<VersionedSystems> versionedSystems() {
    return List.of();
  }

  /** The workloads, systems and commands on the class path. */
  static InstalledExtensions fromClassPath() {
    return new ClassPathExtensions();
  }

  /** The workloads on the class path, and only the given system. */
  static InstalledExtensions withOnlySystem(SystemUnderTest system) {
    return new InstalledExtensions() {
      @Override
      public List<Workload> workloads() {
        return InstalledExtensions.fromClassPath().workloads();
      }

      @Override
      public List<SystemUnderTest> systems() {
        return List.of(system);
      }

      @Override
      public List<Subcommand> subcommands() {
        return List.of();
      }
    };
  }

  default Workload workload(String name) throws BadArguments {
    return findWorkload(workloads(), name);
  }

  /** The installed workloads, plus the workloads that the system defines. */
  default List<Workload> workloads(SystemUnderTest system) {
    return system instanceof WorkloadSource source
        ? Stream.concat(workloads().stream(), source.providedWorkloads().stream()).toList()
        : workloads();
  }

  default Workload workload(String name, SystemUnderTest system) throws BadArguments {
    return findWorkload(workloads(system), name);
  }

  /**
   * Returns the workload of a recorded run. Loads the run's store only if the store defines the
   * workload.
   */
  default Workload workload(Test test) throws BadArguments {
    String name = test.clients().workload();
    boolean isDefinedByStore =
        !test.deployment().program().isEmpty()
            && workloads().stream().noneMatch(it -> it.name().equals(name));
    return isDefinedByStore ? workload(name, system(test.deployment())) : workload(name);
  }

  /** The system of a recorded run. */
  default SystemUnderTest system(Deployment deployment) throws BadArguments {
    return applyChoices(system(deployment.system(), deployment.program()), deployment.choices());
  }

  /** Returns the system with the variables and node counts that the user has chosen. */
  static SystemUnderTest applyChoices(SystemUnderTest system, StoreChoices choices)
      throws BadArguments {
    return ArgumentChecks.parseOrReject(/* prefix= */ "", () -> system.choosing(choices));
  }

  default SystemUnderTest system(String name) throws BadArguments {
    for (SystemUnderTest system : systems()) {
      if (system.name().equals(name)) {
        return system;
      }
    }
    // Checked last, since listing the versioned systems parses all their descriptions.
    for (VersionedSystems stores : versionedSystems()) {
      Optional<SystemUnderTest> found =
          ArgumentChecks.parseOrReject("--system " + name + ": ", () -> stores.find(name));
      if (found.isPresent()) {
        return found.get();
      }
    }
    List<String> known = new ArrayList<>(systems().stream().map(SystemUnderTest::name).toList());
    boolean hasVersion = name.contains("@"); // As in NAME@VERSION.
    known.addAll(versionedNames(hasVersion));
    throw unknownNameError("system", name, known);
  }

  private List<String> versionedNames(boolean withVersion) {
    return versionedSystems().stream()
        .flatMap(stores -> stores.summaries().keySet().stream())
        .map(system -> withVersion ? system : system.replaceFirst("@.*", ""))
        .distinct()
        .toList();
  }

  /** The named system, configured to run the user's program, if any. */
  default SystemUnderTest system(String name, List<String> program) throws BadArguments {
    SystemUnderTest system = system(name);
    return ArgumentChecks.parseOrReject(/* prefix= */ "", () -> system.bringing(program));
  }

  /**
   * Rejects flaws (bugs to plant) that the system does not have; the message lists the known flaws.
   */
  static void requireKnownFlaws(List<String> flaws, SystemUnderTest system) throws BadArguments {
    for (String flaw : flaws) {
      BadArguments.unless(
          system.flaws().containsKey(flaw),
          ClosestMatch.unknownMessage(
              "flaw of " + system.name(),
              flaw,
              system.flaws().keySet().stream().sorted().toList()));
    }
  }

  /** Consistency models by name, with a description. */
  static Map<String, String> consistencyModels() {
    Map<String, String> all = new LinkedHashMap<>();
    all.put(
        LINEARIZABLE,
        "each operation takes effect at one moment between its invocation and its completion");
    all.put(
        SEQUENTIAL,
        "all operations take effect in one order that keeps the order of each process; it may "
            + "differ from real time");
    all.put(
        STALENESS_PREFIX + "2s",
        "linearizable, but reads may be stale by at most this time, or by a number of versions,"
            + " such as 3");
    for (Isolation isolation : Isolation.all()) {
      all.put(isolation.name(), isolation.summary());
    }
    return all;
  }

  private static Workload findWorkload(List<Workload> all, String name) throws BadArguments {
    return all.stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElseThrow(
            () -> unknownNameError("workload", name, all.stream().map(Workload::name).toList()));
  }

  private static BadArguments unknownNameError(String kind, String name, List<String> known) {
    // With no similar name, this is probably a user's class from a recorded run, not a typo.
    String hint =
        ClosestMatch.find(name, known).isEmpty()
            ? "; if it is your own, add its classes to MINOS_CP"
            : "";
    return new BadArguments(ClosestMatch.unknownMessage(kind, name, known) + hint);
  }
}
