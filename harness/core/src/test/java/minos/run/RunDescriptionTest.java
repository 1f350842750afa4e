package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The description of a run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RunDescriptionTest {
  @Test
  void collects_the_values_of_a_repeated_option_and_keeps_the_last_of_a_name() {
    RunDescription run =
        RunDescription.EMPTY
            .withParsed(RunOptions.SET, "a=1,b=2")
            .withParsed(RunOptions.SET, "a=x=y");

    assertEquals(Map.of("a", "x=y", "b", "2"), run.get(RunOptions.SET));
  }

  @Test
  void does_not_split_at_a_comma_in_quotation_marks() {
    RunDescription run = RunDescription.parse(Map.of("var", "peers=\"a,b\",size=2"));

    assertEquals(Map.of("peers", "\"a,b\"", "size", "2"), run.get(RunOptions.VAR));
  }

  @Test
  void prefers_what_was_chosen_to_defaults() {
    RunDescription chosen = RunDescription.parse(Map.of("keys", "7", "set", "a=1"));

    RunDescription run =
        chosen
            .withDefaults(RunDescription.parse(Map.of("keys", "2", "rate", "0.5")))
            .withDefaultEntries(RunOptions.SET, new TreeMap<>(Map.of("a", "0", "b", "2")));

    assertEquals(Map.of("keys", "7", "rate", "0.5", "set", "a=1,b=2"), run.toStringMap());
  }

  @Test
  void names_the_option_of_a_value_that_is_malformed_or_out_of_range() {
    assertEquals(
        "Invalid value for option '--keys': 'few' is not a whole number",
        assertThrows(
                IllegalArgumentException.class, () -> RunDescription.parse(Map.of("keys", "few")))
            .getMessage());
    assertEquals(
        Optional.of("--keys 0: must be at least 1"),
        RunDescription.parse(Map.of("keys", "0")).rangeError());
  }
}
