package minos.local;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A machine")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MachineIdentityTest {
  @TempDir private Path folder = Path.of(".");

  private MachineIdentity runner(String boot, String processes) {
    return new MachineIdentity("runner", boot, processes, folder);
  }

  @Test
  void is_not_known_by_its_host_name() {
    MachineIdentity self = MachineIdentity.CURRENT;
    MachineIdentity twin = new MachineIdentity(self.host(), "0123", self.pidNamespace(), folder);

    assertFalse(new OwnerProcess(Integer.MAX_VALUE, 1, twin.name()).hasExited());
    assertFalse(new OwnerProcess(Integer.MAX_VALUE, 1, self.host()).hasExited());
    assertTrue(new OwnerProcess(Integer.MAX_VALUE, 1, self.name()).hasExited());
  }

  @Test
  void knows_its_own_earlier_boots_only() {
    runner("aa", "1").recordBoot();

    assertTrue(runner("bb", "1").hasRebootedSince(runner("aa", "1").name()));
    assertFalse(runner("bb", "1").hasRebootedSince(runner("cc", "1").name()));
    assertFalse(
        new MachineIdentity("same-home", "bb", "1", folder)
            .hasRebootedSince(runner("aa", "1").name()));
  }

  @Test
  void is_not_a_container_on_it_that_sees_other_processes() {
    runner("aa", "1").recordBoot();

    assertNotEquals(runner("aa", "1").name(), runner("aa", "2").name());
    assertFalse(runner("aa", "2").hasRebootedSince(runner("aa", "1").name()));
  }
}
