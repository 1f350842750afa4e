package minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Leaving a group of faults out")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ExcludedFaultsTest {
  private static List<String> groups(String names) {
    return FaultGroups.of(
        NamedFaults.parse(names, new FaultSupport(3, Map.of())).stream()
            .flatMap(kind -> kind.faults().stream()));
  }

  @Test
  void keeps_the_weaker_ones_and_removes_the_stronger() {
    assertEquals(List.of("kill"), groups("kill,power-loss-torn,power-loss-at-call,-power-loss"));
    assertEquals(List.of("clock", "members", "network", "pause"), groups("available,-kill"));
    assertEquals(List.of("kill"), groups("partition,packets-delay,pause,kill,-network"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"power-loss,-kill | no fault is left", "available,-kil | cannot leave out 'kil'"})
  void is_refused_if_it_cannot_be_meant(String names, String message) {
    Exception refusal = assertThrows(IllegalArgumentException.class, () -> groups(names));

    assertTrue(refusal.toString().contains(message), refusal::toString);
  }
}
