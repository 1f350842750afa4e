package minos.cli.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import minos.cli.BadArguments;
import minos.cluster.SystemUnderTest;
import minos.fault.schedule.FaultTiming;
import minos.run.FaultSelection;
import minos.systems.RaftKv;
import minos.systems.maelstrom.Maelstrom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Five nodes")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FirstNodeNumberTest {
  @ParameterizedTest(name = "of Maelstrom, {0}: from n{1} on")
  @CsvSource({
    "partition, 0",
    "kill-n0, 0",
    "kill-n1+n4, 0",
    "kill-n5, 1",
    "partition-n1+n5, 1",
  })
  void begin_with_n0_unless_a_fault_names_one_of_an_earlier_version(String fault, int first)
      throws BadArguments {
    assertEquals(first, first(new Maelstrom(), fault));
  }

  @Test
  void of_other_systems_begin_with_n1() throws BadArguments {
    assertEquals(1, first(new RaftKv(), "kill-n5"));
  }

  @Test
  void have_no_fault_of_a_node_that_does_not_exist() {
    BadArguments refused = assertThrows(BadArguments.class, () -> first(new RaftKv(), "kill-n0"));

    assertEquals("a fault names n0, but the nodes are n1, n2, n3, n4, n5", refused.getMessage());
    assertThrows(BadArguments.class, () -> first(new Maelstrom(), "kill-n0+n5"));
    assertThrows(BadArguments.class, () -> first(new RaftKv(), "a-fault-of-the-store-n0"));
  }

  private static int first(SystemUnderTest system, String fault) throws BadArguments {
    return FirstNodeNumber.choose(
        system, 5, new FaultSelection(List.of(fault), Optional.empty(), FaultTiming.DEFAULT));
  }
}
