package minos.cli.options;

import java.util.Iterator;
import java.util.Map;
import java.util.stream.Stream;
import minos.check.aggregate.AggregateChecks;
import minos.cli.InstalledExtensions;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.run.RunOption;
import minos.run.RunOptions;
import minos.run.Workload;
import org.jspecify.annotations.Nullable;

/**
 * Names that shell completion offers for the value of an option; looked up only when the completion
 * script is generated.
 */
public interface CompletionCandidates extends Iterable<String> {
  Stream<String> names();

  @Override
  default Iterator<String> iterator() {
    return names().iterator();
  }

  /** The candidates for a run option; null if it has none. */
  static @Nullable CompletionCandidates of(RunOption<?> option) {
    return Map.<String, CompletionCandidates>of(
            RunOptions.WORLD.name(), () -> Stream.of(World.values()).map(World::label),
            RunOptions.SYSTEM.name(),
                () -> systems().map(SystemUnderTest::name).distinct().sorted(),
            RunOptions.WORKLOAD.name(), new Workloads(),
            RunOptions.FLAW.name(), new Flaws(),
            RunOptions.FAULTS.name(), new Faults(),
            RunOptions.FAULT_SCHEDULE.name(),
                () -> Stream.of(SchedulePattern.values()).map(SchedulePattern::label).sorted(),
            RunOptions.CHECKS.name(), new Checks())
        .get(option.name());
  }

  private static Stream<SystemUnderTest> systems() {
    return InstalledExtensions.fromClassPath().systems().stream();
  }

  final class Workloads implements CompletionCandidates {
    @Override
    public Stream<String> names() {
      return InstalledExtensions.fromClassPath().workloads().stream()
          .map(Workload::name)
          .distinct()
          .sorted();
    }
  }

  final class Flaws implements CompletionCandidates {
    @Override
    public Stream<String> names() {
      return systems().flatMap(system -> system.flaws().keySet().stream()).distinct().sorted();
    }
  }

  final class Faults implements CompletionCandidates {
    @Override
    public Stream<String> names() {
      return Stream.concat(Stream.of("all", NamedFaults.AVAILABLE, "none"), NamedFaults.allNames())
          .distinct()
          .sorted();
    }
  }

  final class Models implements CompletionCandidates {
    @Override
    public Stream<String> names() {
      return minos.model.Models.summaries().keySet().stream();
    }
  }

  final class Consistencies implements CompletionCandidates {
    @Override
    public Stream<String> names() {
      return InstalledExtensions.consistencyModels().keySet().stream();
    }
  }

  final class Checks implements CompletionCandidates {
    @Override
    public Stream<String> names() {
      return AggregateChecks.summaries().keySet().stream();
    }
  }
}
