package minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.generate.Generator.Invocation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A fault that the store defines itself")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CustomFaultTypeTest {
  private static final FaultSupport STORE =
      new FaultSupport(5, Map.of(), List.of("compact", "stop-writes"));

  @ParameterizedTest
  @ValueSource(
      strings = {"compact-leader", "compact-n2", "stop-writes-minority-third", "compact-n1+n3"})
  void has_the_same_targets_as_a_built_in_one(String label) {
    Fault fault = NamedFaults.parse(label, STORE).getFirst().faults().getFirst();

    assertEquals(label, fault.label());
    assertEquals(Optional.of(fault), Fault.fromRecordedLabel(label), "read from faults.json");
  }

  @Test
  void is_selected_by_its_name_or_with_all_others_of_the_store() {
    List<Fault> compact = NamedFaults.parse("compact", STORE).getFirst().faults();

    assertEquals(
        List.of(
            "compact-one", "compact-minority", "compact-majority", "compact-leader", "compact-all"),
        compact.stream().map(Fault::label).toList());
    assertEquals(10, NamedFaults.parse("custom", STORE).getFirst().faults().size());
  }

  @Test
  void stands_in_the_history_under_its_name() {
    Fault fault = Fault.fromRecordedLabel("stop-writes-leader").orElseThrow();

    assertEquals(new Invocation("stop-writes", null, "leader"), fault.operation());
  }

  @Test
  void is_not_available_if_the_store_defines_none() {
    Exception e =
        assertThrows(
            IllegalArgumentException.class,
            () -> NamedFaults.parse("custom", new FaultSupport(5, Map.of())));

    assertEquals(
        "fault custom is not available here: the store defines no faults itself", e.getMessage());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"compct, compact", "stop-write-one, stop-writes-one"})
  void is_suggested_if_its_name_is_mistyped(String wrong, String meant) {
    Exception e =
        assertThrows(IllegalArgumentException.class, () -> NamedFaults.parse(wrong, STORE));

    assertEquals(
        "unknown fault '%s', did you mean %s? (see: minos list faults)".formatted(wrong, meant),
        e.getMessage());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kill",
        "stop-one",
        "all",
        "start",
        "custom",
        "Compact",
        "",
        "a_b",
        "x-leader",
        "x-n2",
        "-x"
      })
  void has_no_name_with_another_meaning(String name) {
    assertFalse(CustomFaultType.whyInvalid(name).isEmpty());
    assertEquals(Optional.empty(), CustomFaultType.fromRecordedLabel(name + "-one"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"compact", "stop-writes", "kill-cache", "v2-upgrade"})
  void may_have_any_other_name(String name) {
    assertEquals(Optional.empty(), CustomFaultType.whyInvalid(name));
  }
}
