package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Set;
import minos.cluster.Capability;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The memory of a store's clocks")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ClockMemoryTest {
  private static final Set<Capability> NEEDS = Set.of(Capability.CLOCK_WALL);
  private static final Map<Capability, String> LACKS =
      Map.of(Capability.CLOCK_WALL, "reads no clock", Capability.POWER_LOSS, "writes no files");

  private final ClockMemory memory = new ClockMemory();

  @Test
  void keeps_only_the_clocks_and_only_after_two_tests() {
    memory.addStart(NEEDS, LACKS);
    memory.addStart(/* needs= */ Set.of(), /* lacks= */ Map.of());
    assertEquals(Map.of(), memory.knownLacks());

    memory.addStart(NEEDS, LACKS);

    assertEquals(Map.of(Capability.CLOCK_WALL, "reads no clock"), memory.knownLacks());
  }

  @Test
  void never_gives_up_on_clocks_that_once_could_be_shifted() {
    memory.addStart(NEEDS, /* lacks= */ Map.of());
    memory.addStart(NEEDS, LACKS);
    memory.addStart(NEEDS, LACKS);

    assertEquals(Map.of(), memory.knownLacks());
  }
}
