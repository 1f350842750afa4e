package minos.host.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import minos.cluster.ClusterFailed;
import minos.local.MachineLoad;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The wait for a cluster")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ClusterReadinessTest {
  private Duration waited = Duration.ZERO;

  @ParameterizedTest
  @CsvSource({"20, 1, 20", "20, 6, 110", "2, 6, 12"})
  void is_longer_on_an_overloaded_machine_by_90_s_or_five_times_the_limit(
      int limitSeconds, double load, int expectedSeconds) throws ClusterFailed {
    ClusterReadiness.awaitAllowingForLoad(
        Duration.ofSeconds(limitSeconds),
        () -> Optional.of(new MachineLoad(load, 2)),
        limit -> {
          waited = waited.plus(limit);
          return false;
        });

    assertEquals(Duration.ofSeconds(expectedSeconds), waited);
  }
}
