package minos.cli.options;

import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minos.check.aggregate.AggregateChecks;
import minos.cli.InstalledExtensions;
import minos.cluster.SystemUnderTest;
import minos.fault.NamedFaults;
import minos.fault.schedule.SchedulePattern;
import minos.run.Workload;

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

  private static List<String> listed(Stream<String> names) {
    return names.distinct().sorted().toList();
  }

  public static final class Workloads extends CompletionCandidates {
    Workloads() {
      super(() -> listed(InstalledExtensions.installed().workloads().stream().map(Workload::name)));
    }
  }

  public static final class Systems extends CompletionCandidates {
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

  public static final class Schedules extends CompletionCandidates {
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
