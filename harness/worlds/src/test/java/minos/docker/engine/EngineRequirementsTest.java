package minos.docker.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayName("An engine")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class EngineRequirementsTest {
  @Test
  void without_control_groups_cannot_prove_a_pause_and_is_not_used() {
    String why = EngineRequirements.whyUnusable("none").orElse("");

    assertTrue(why.startsWith("this rootless Docker engine cannot list or pause"), why);
  }

  @Test
  void with_control_groups_is_used_whoever_manages_them() {
    assertEquals(Optional.empty(), EngineRequirements.whyUnusable("systemd"));
    assertEquals(Optional.empty(), EngineRequirements.whyUnusable("cgroupfs"));
    assertEquals(Optional.empty(), EngineRequirements.whyUnusable("null"), "no answer");
  }
}
