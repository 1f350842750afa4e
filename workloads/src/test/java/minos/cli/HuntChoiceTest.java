package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("minos hunt with the reference store")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HuntChoiceTest {
  private static final String LEFT_OUT = "only shown by a unit test: SM02";

  @Test
  void names_the_flaw_that_no_run_can_show_unless_others_were_chosen() {
    assertTrue(minos("hunt --budget 1ms").contains(LEFT_OUT));
    assertFalse(minos("hunt --budget 1ms --flaw RD01").contains(LEFT_OUT));
  }

  @Test
  void counts_no_flaws_if_only_the_store_without_one_is_tested() {
    String text = minos("hunt --budget 1ms --flaw none");

    assertTrue(text.startsWith("testing the store without a flaw, "), text);
    assertFalse(text.contains("0 flaws"), text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"surge=0", "pipeline=many"})
  void refuses_a_setting_that_is_no_count(String setting) {
    assertEquals(
        "minos: --set: " + setting + ": must be a whole number of at least 1",
        minos("hunt --budget 1ms --workload queue --set " + setting).strip());
  }

  private static String minos(String words) {
    return EmbeddedCommandLine.execute(List.of(words.split(" "))).text();
  }
}
