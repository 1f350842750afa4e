package minos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import minos.local.MachineLoad;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The load of the machine")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MachineLoadTest {
  @Test
  void is_read_as_the_kernel_prints_it_and_heavy_by_processor() {
    MachineLoad busy = MachineLoad.parse("41.73 28.85 13.43 12/640 31415\n2\n").orElseThrow();

    assertEquals("load 42 on 2 processors", busy.toString());
    assertEquals(true, busy.isHeavy());
    assertEquals(false, new MachineLoad(41.73, 16).isHeavy());
  }

  @Test
  void is_unknown_where_the_kernel_says_nothing() {
    assertEquals(
        Optional.empty(), MachineLoad.parse("cat: /proc/loadavg: No such file or directory\n"));
  }
}
