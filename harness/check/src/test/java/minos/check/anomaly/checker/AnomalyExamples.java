package minos.check.anomaly.checker;

import static minos.check.anomaly.checker.TransactionScript.append;
import static minos.check.anomaly.checker.TransactionScript.read;
import static minos.check.anomaly.checker.TransactionScript.reads;
import static minos.check.anomaly.checker.TransactionScript.write;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minos.check.anomaly.Isolation;

/**
 * For each anomaly, a history that shows it and no other. Keys begin with "p". Keys begin with "p".
 */
@SuppressWarnings("ImmutableEnumChecker") // never changed
enum AnomalyExamples {
  GARBAGE_READ(
      "garbage-read",
      () -> new TransactionScript().ok(0, 1, append("px", 1)).ok(2, 3, reads("px", 1, 9)),
      "read-uncommitted"),
  GARBAGE_READ_OF_A_REGISTER(
      "garbage-read",
      () -> new TransactionScript().ok(0, 1, write("px", 1)).ok(0, 3, read("px", 9)),
      "read-uncommitted"),
  DUPLICATE_ELEMENTS(
      "duplicate-elements",
      () -> new TransactionScript().ok(0, 1, append("px", 1)).ok(2, 3, reads("px", 1, 1)),
      "read-uncommitted"),
  G0(
      "G0",
      () ->
          new TransactionScript()
              .ok(0, 2, append("px", 1), append("py", 1))
              .ok(0, 2, append("px", 2), append("py", 2))
              .ok(3, 4, reads("px", 1, 2))
              .ok(3, 4, reads("py", 2, 1)),
      "read-uncommitted"),
  G0_REALTIME(
      "G0-realtime",
      () ->
          new TransactionScript()
              .ok(0, 1, append("px", 1))
              .ok(2, 3, append("px", 2))
              .ok(4, 5, reads("px", 2, 1)),
      "strong-read-uncommitted"),
  INCOMPATIBLE_ORDER(
      "incompatible-order",
      () ->
          new TransactionScript()
              .ok(0, 3, append("px", 1))
              .ok(0, 3, append("px", 2))
              .ok(1, 2, reads("px", 1))
              .ok(1, 2, reads("px", 2)),
      "read-uncommitted"),
  INCOMPATIBLE_ORDER_OF_AN_APPEND_IN_DOUBT(
      "incompatible-order",
      () ->
          new TransactionScript()
              .crashed(0, append("px", 1))
              .ok(0, 3, append("px", 2))
              .ok(1, 2, reads("px", 1))
              .ok(1, 2, reads("px", 2)),
      "read-committed"),
  TORN_WRITE(
      "torn-write",
      () ->
          new TransactionScript()
              .ok(0, 3, append("px", 1), append("px", 2))
              .ok(1, 2, reads("px", 2)),
      "read-uncommitted"),
  TORN_WRITE_IN_DOUBT(
      "torn-write",
      () ->
          new TransactionScript()
              .crashed(0, append("px", 1), append("px", 2))
              .ok(1, 2, reads("px", 2)),
      "read-committed"),
  G1A(
      "G1a",
      () -> new TransactionScript().failed(0, 1, append("px", 1)).ok(2, 3, reads("px", 1)),
      "read-committed"),
  G1A_OF_A_REGISTER(
      "G1a",
      () -> new TransactionScript().failed(0, 1, write("px", 1)).ok(2, 3, read("px", 1)),
      "read-committed"),
  DIRTY_UPDATE(
      "dirty-update",
      () ->
          new TransactionScript()
              .failed(0, 1, append("px", 1))
              .ok(2, 3, append("px", 2))
              .ok(4, 5, reads("px", 1, 2)),
      "read-committed"),
  G1B(
      "G1b",
      () ->
          new TransactionScript()
              .ok(0, 3, append("px", 1), append("px", 2))
              .ok(1, 2, reads("px", 1)),
      "read-committed"),
  G1B_OF_A_REGISTER(
      "G1b",
      () ->
          new TransactionScript().ok(0, 3, write("px", 1), write("px", 2)).ok(1, 2, read("px", 1)),
      "read-committed"),
  G1C(
      "G1c",
      () ->
          new TransactionScript()
              .ok(0, 2, append("px", 1), reads("py", 1))
              .ok(0, 2, append("py", 1), reads("px", 1)),
      "read-committed"),
  G1C_OF_REGISTERS(
      "G1c",
      () ->
          new TransactionScript()
              .ok(0, 2, write("px", 1), read("py", 1))
              .ok(0, 2, write("py", 1), read("px", 1)),
      "read-committed"),
  G1C_PROCESS(
      "G1c-process",
      () ->
          new TransactionScript()
              .by(0, 0, 1, reads("px", 1))
              .by(0, 2, 4, append("py", 1))
              .by(1, 0, 4, append("px", 1), reads("py", 1)),
      "strong-session-read-committed"),
  G1C_REALTIME(
      "G1c-realtime",
      () -> new TransactionScript().ok(0, 1, reads("px", 1)).ok(2, 3, append("px", 1)),
      "strong-read-committed"),
  INTERNAL(
      "internal",
      () -> new TransactionScript().ok(0, 3, append("px", 1), reads("px")),
      "read-atomic"),
  INTERNAL_OF_A_REGISTER(
      "internal",
      () -> new TransactionScript().ok(0, 3, write("px", 1), read("px", null)),
      "read-atomic"),
  INTERNAL_OF_A_TEXT_WITH_A_PERCENT_SIGN(
      "internal",
      () -> new TransactionScript().ok(0, 3, Arrays.asList("w", "px", "5%"), read("px", null)),
      "read-atomic"),
  FUTURE_READ(
      "future-read",
      () -> new TransactionScript().ok(0, 3, read("px", 1), write("px", 1)),
      "read-committed"),
  FUTURE_READ_OF_A_LIST(
      "future-read",
      () -> new TransactionScript().ok(0, 3, reads("px", 1), append("px", 1)),
      "read-committed"),
  LOST_UPDATE(
      "lost-update",
      () ->
          new TransactionScript()
              .ok(0, 2, reads("px"), append("px", 1))
              .ok(0, 2, reads("px"), append("px", 2))
              .ok(3, 4, reads("px", 1, 2)),
      "cursor-stability"),
  LOST_UPDATE_OF_A_REGISTER(
      "lost-update",
      () ->
          new TransactionScript()
              .ok(0, 2, read("px", null), write("px", 1))
              .ok(0, 2, read("px", null), write("px", 2)),
      "cursor-stability"),
  G_SINGLE(
      "G-single",
      () ->
          new TransactionScript()
              .ok(0, 2, append("px", 1), append("py", 1))
              .ok(0, 2, reads("px", 1), reads("py"))
              .ok(3, 4, reads("py", 1)),
      "snapshot-isolation",
      "repeatable-read"),
  G_SINGLE_OF_REGISTERS(
      "G-single",
      () ->
          new TransactionScript()
              .ok(0, 2, write("px", 1), write("py", 1))
              .ok(0, 2, read("px", 1), read("py", null)),
      "snapshot-isolation",
      "repeatable-read"),
  G_SINGLE_BY_AN_UPDATE(
      "G-single",
      () ->
          new TransactionScript()
              .ok(0, 1, write("px", 1))
              .ok(2, 5, read("px", 1), write("px", 2), write("py", 3))
              .ok(2, 5, read("px", 1), read("py", 3)),
      "snapshot-isolation",
      "repeatable-read"),
  G_SINGLE_PROCESS(
      "G-single-process",
      () ->
          new TransactionScript()
              .by(0, 0, 1, append("px", 1))
              .by(0, 2, 3, reads("px"))
              .by(1, 0, 9, reads("px", 1)),
      "strong-session-snapshot-isolation",
      "strong-session-repeatable-read"),
  G_SINGLE_REALTIME(
      "G-single-realtime",
      () ->
          new TransactionScript()
              .ok(0, 1, append("px", 1))
              .ok(2, 3, reads("px"))
              .ok(4, 5, reads("px", 1)),
      "strong-snapshot-isolation",
      "strong-repeatable-read"),
  STALE_READ_OF_AN_UNSEEN_APPEND(
      "G-single-realtime",
      () -> new TransactionScript().ok(0, 1, append("px", 1)).ok(2, 3, reads("px")),
      "strong-snapshot-isolation",
      "strong-repeatable-read"),
  STALE_READ_OF_A_REGISTER(
      "G-single-realtime",
      () ->
          new TransactionScript()
              .ok(0, 1, write("px", 1))
              .ok(2, 3, write("px", 2))
              .ok(4, 5, read("px", 1)),
      "strong-snapshot-isolation",
      "strong-repeatable-read"),
  G_NONADJACENT(
      "G-nonadjacent",
      () ->
          new TransactionScript()
              .ok(0, 9, append("px", 1))
              .ok(0, 9, append("py", 1))
              .ok(0, 9, reads("px", 1), reads("py"))
              .ok(0, 9, reads("py", 1), reads("px")),
      "snapshot-isolation",
      "repeatable-read"),
  G2_ITEM(
      "G2-item",
      () ->
          new TransactionScript()
              .ok(0, 2, reads("px"), append("py", 1))
              .ok(0, 2, reads("py"), append("px", 1))
              .ok(3, 4, reads("px", 1), reads("py", 1)),
      "repeatable-read"),
  G2_ITEM_OF_REGISTERS(
      "G2-item",
      () ->
          new TransactionScript()
              .ok(0, 2, read("px", null), write("py", 1))
              .ok(0, 2, read("py", null), write("px", 1)),
      "repeatable-read"),
  G2_ITEM_REALTIME(
      "G2-item-realtime",
      () ->
          new TransactionScript()
              .ok(0, 9, reads("px"), append("py", 1))
              .ok(0, 1, append("px", 1))
              .ok(2, 3, reads("py"))
              .ok(10, 11, reads("px", 1), reads("py", 1)),
      "strong-repeatable-read");

  private final String label;
  private final Supplier<TransactionScript> play;
  private final List<String> rulesOut;

  AnomalyExamples(String label, Supplier<TransactionScript> play, String... rulesOut) {
    this.label = label;
    this.play = play;
    this.rulesOut = List.of(rulesOut);
  }

  String label() {
    return label;
  }

  TransactionScript play() {
    return play.get();
  }

  /**
   * Whether the example violates a model, by its label or under the name that a weaker level has
   * for it.
   */
  boolean violates(Isolation isolation) {
    Stream<String> weaker =
        switch (this) {
          case G_SINGLE, G_SINGLE_OF_REGISTERS, G_SINGLE_BY_AN_UPDATE -> Stream.of("read-atomic");
          case G_SINGLE_PROCESS -> Stream.of("strong-session-read-atomic");
          case G_NONADJACENT -> Stream.of("prefix");
          default -> Stream.empty();
        };
    return hasLabelAt(isolation)
        || weaker.map(name -> Isolation.named(name).orElseThrow()).anyMatch(isolation::isAtLeast);
  }

  /** Whether the check of a model reports the example with its label. */
  boolean hasLabelAt(Isolation isolation) {
    return rulesOut.stream()
        .map(name -> Isolation.named(name).orElseThrow())
        .anyMatch(isolation::isAtLeast);
  }

  List<String> rulesOut() {
    return rulesOut;
  }
}
