package minos.docker.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import minos.local.OwnerProcess;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The owner of a container")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class OwnerProcessTest {
  @Test
  void lives_as_long_as_this_process() {
    assertFalse(OwnerProcess.self().hasExited());
  }

  @Test
  void is_gone_when_its_process_is() throws IOException, InterruptedException {
    Process process = new ProcessBuilder("true").start();
    process.waitFor();

    assertTrue(new OwnerProcess(process.pid(), 1, OwnerProcess.self().machine()).hasExited());
  }

  @Test
  void is_gone_when_another_process_has_its_number() {
    OwnerProcess self = OwnerProcess.self();

    assertTrue(new OwnerProcess(self.pid(), self.startTime() - 1, self.machine()).hasExited());
  }

  @Test
  void of_another_machine_may_live() {
    assertFalse(new OwnerProcess(1, 1, "elsewhere").hasExited());
  }

  @Test
  void is_read_back_from_its_label() {
    assertEquals(Optional.of(OwnerProcess.self()), OwnerProcess.parse(OwnerProcess.self().label()));
  }

  @ParameterizedTest(name = "\"{0}\"")
  @ValueSource(strings = {"", "1", "1@2", "a@2@host", "1@b@host", "-1@2@host"})
  void is_not_read_from_other_labels(String label) {
    assertEquals(Optional.empty(), OwnerProcess.parse(label));
  }

  @Test
  void decides_what_is_left_over() {
    OwnerProcess gone =
        new OwnerProcess(OwnerProcess.self().pid(), 1, OwnerProcess.self().machine());

    assertTrue(LeftoverRemover.isAbandoned(Map.of(DockerLabels.OWNER, gone.label())));
    assertFalse(
        LeftoverRemover.isAbandoned(
            Map.of(DockerLabels.OWNER, gone.label(), DockerLabels.KEPT, "1")));
    assertFalse(
        LeftoverRemover.isAbandoned(Map.of(DockerLabels.OWNER, OwnerProcess.self().label())));
    assertFalse(LeftoverRemover.isAbandoned(Map.of()), "without an owner it may be anybody's");
  }
}
