package minos.cli.options;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cli.BadArguments;
import minos.cluster.Cluster;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.run.RunDescription;
import minos.run.RunOption;
import minos.run.RunOptions;
import minos.time.Time;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The defaults of a system")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SystemDefaultsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          time: 5s           | in, fault-schedule, faults, time, set, latency
          faults: kill       | in, faults, set, latency
          fault-interval: 1s | in, fault-interval, set, latency
          workload: set      | in, workload, fault-schedule, faults, latency
          in: sim            | in, fault-schedule, faults, set
          hosts: db1         | hosts, fault-schedule, faults, set
          """)
  void apply_only_where_they_fit_what_the_user_chose(String chosen, String options)
      throws BadArguments {
    String[] words = chosen.split(": ", -1);

    RunDescription run =
        SystemDefaults.withDefaultsOf(
            new Opinionated("available"), RunDescription.parse(Map.of(words[0], words[1])));

    assertEquals(
        options,
        RunOptions.all().stream()
            .filter(option -> !run.isDefault(option))
            .map(RunOption::name)
            .collect(Collectors.joining(", ")));
  }

  @ParameterizedTest
  @CsvSource({"'kill,clock-jump', kill", "clock-jump, none", "none, none"})
  void leave_the_clocks_of_machines_alone(String defaults, String faults) throws BadArguments {
    RunDescription run =
        SystemDefaults.withDefaultsOf(
            new Opinionated(defaults), RunDescription.parse(Map.of("hosts", "db1")));

    assertEquals(faults, run.get(RunOptions.FAULTS));
  }

  private record Opinionated(String defaultFaults) implements SystemUnderTest {
    @Override
    public Map<String, String> defaultOptions() {
      return Map.of(
          "in",
          "process",
          "faults",
          defaultFaults,
          "fault-schedule",
          "dense",
          "set",
          "a=1",
          "latency",
          "5ms");
    }

    @Override
    public String name() {
      return "opinionated";
    }

    @Override
    public String summary() {
      return "never started";
    }

    @Override
    public Set<World> worlds() {
      return Set.of(World.values());
    }

    @Override
    public Cluster start(Setup setup, Time time) {
      throw new IllegalStateException("nothing is run here");
    }
  }
}
