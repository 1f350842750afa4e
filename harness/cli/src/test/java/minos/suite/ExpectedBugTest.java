package minos.suite;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A case that expects a violation of a gallery's store")
class ExpectedBugTest {
  @Test
  void needs_the_known_bug_unless_its_script_is_one_of_the_gallery() {
    assertTrue(withScript("faults/bug-1.json").expectsKnownBug());
    assertFalse(withScript("workloads/stores/ratis/bug-1995.json").expectsKnownBug());
  }

  private static SuiteCase withScript(String script) {
    return new SuiteCase(
        "suite",
        "case",
        Map.of("system", "ratis@3.1.0", "fault-script", script),
        SuiteCase.Expectation.INVALID,
        /* isOptional= */ false,
        "suite.yaml:1");
  }
}
