package minos.cli.options;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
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
public abstract sealed class CompletionCandidates implements Iterable<String> {
  private final Supplier<Collection<String>> names;

  private CompletionCandidates(Supplier<Collection<String>> names) {
    this.names = names;
  }

  @Override
  public Iterator<String> iterator() {
    return names.get().iterator();
  }

  /** The names for an option of a run; null if it takes no names. */
  static @Nullable CompletionCandidates of(RunOption<?> option) {
    return Map.of(
            RunOptions.IN.name(),
            new Worlds(),
            RunOptions.SYSTEM.name(),
            new Systems(),
            RunOptions.WORKLOAD.name(),
            new Workloads(),
            RunOptions.FLAW.name(),
            new Flaws(),
            RunOptions.FAULTS.name(),
            new Faults(),
            RunOptions.FAULT_SCHEDULE.name(),
            new Schedules(),
            RunOptions.CHECKS.name(),
            new Checks())
        .get(option.name());
  }

  private static List<String> listed(Stream<String> names) {
    return names.distinct().sorted().toList();
  }

  public static final class Workloads extends CompletionCandidates {
    Workloads() {
      super(() -> listed(InstalledExtensions.installed().workloads().stream().map(Workload::name)));
    }
  }

  static final class Worlds extends CompletionCandidates {
    Worlds() {
      super(() -> Stream.of(World.values()).map(World::label).toList());
    }
  }

  static final class Systems extends CompletionCandidates {
    Systems() {
      super(() ->
          listed(InstalledExtensions.installed().systems().stream().map(SystemUnderTest::name)));
    }
  }

  public static final class Flaws extends CompletionCandidates {
    Flaws() {
      super(() ->
          listed(
              InstalledExtensions.installed().systems().stream()
                  .flatMap(system -> system.flaws().keySet().stream())));
    }
  }

  public static final class Faults extends CompletionCandidates {
    Faults() {
      super(() ->
          listed(
              Stream.concat(Stream.of("all", NamedFaults.AVAILABLE, "none"), NamedFaults.all())));
    }
  }

  static final class Schedules extends CompletionCandidates {
    Schedules() {
      super(() -> listed(Stream.of(SchedulePattern.values()).map(SchedulePattern::label)));
    }
  }

  public static final class Models extends CompletionCandidates {
    Models() {
      super(() -> minos.model.Models.summaries().keySet());
    }
  }

  public static final class Consistencies extends CompletionCandidates {
    Consistencies() {
      super(() -> InstalledExtensions.consistencies().keySet());
    }
  }

  public static final class Checks extends CompletionCandidates {
    Checks() {
      super(() -> AggregateChecks.all().keySet());
    }
  }
}
