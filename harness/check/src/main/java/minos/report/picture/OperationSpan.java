package minos.report.picture;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import minos.check.proof.OperationFormatter;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * An operation with its start, end and outcome.
 *
 * @param invoked the invocation; its index identifies the operation
 * @param ended the completion; null if the history ends first
 */
public record OperationSpan(Op invoked, @Nullable Op ended) {
  /** Longer values are truncated. */
  private static final int TEXT_MAX = 120;

  /** The client operations of a history, ordered by start time. */
  public static List<OperationSpan> of(History history) {
    return history.operations().stream().map(OperationSpan::of).toList();
  }

  public static OperationSpan of(Operation operation) {
    return new OperationSpan(operation.invocation(), operation.completion().orElse(null));
  }

  public Operation operation() {
    return new Operation(invoked, Optional.ofNullable(ended));
  }

  public long index() {
    return invoked.index();
  }

  public int process() {
    return invoked.process();
  }

  public long from() {
    return invoked.time();
  }

  /** The time at which the outcome became known; {@link Long#MAX_VALUE} if it is unknown. */
  public long to() {
    return ended == null || ended.type() == Op.Type.INFO ? Long.MAX_VALUE : ended.time();
  }

  /**
   * The time at which the client stopped waiting, even if the outcome is unknown; {@link
   * Long#MAX_VALUE} if the history ends first.
   */
  public long waitedUntil() {
    return ended == null ? Long.MAX_VALUE : ended.time();
  }

  /** The time of the completion; that of the invocation if there is none. */
  public long lastKnownTime() {
    return from() + Math.max(0, latency());
  }

  /** The outcome: OK, FAIL or INFO; INFO also if the history ends before the operation. */
  public Op.Type outcome() {
    return ended == null ? Op.Type.INFO : ended.type();
  }

  /** The time until the completion in nanoseconds; -1 if there is none. */
  public long latency() {
    return ended == null ? -1 : ended.time() - invoked.time();
  }

  /** The invocation as text: {@code write 3}, {@code read}, {@code cas [1, 2]}. */
  public String call() {
    Object argument = invoked.value();
    return argument == null ? invoked.f() : invoked.f() + " " + text(argument);
  }

  /** The completion as text: {@code ok 3}, {@code fail}, {@code info: timeout}. */
  public String result() {
    if (ended == null) {
      return "info: no response";
    }
    Object error = ended.extra().get("error");
    String cause = error == null ? "" : ": " + shortened(error);
    return switch (ended.type()) {
      case OK -> isInformative(ended.value()) ? "ok " + text(ended.value()) : "ok";
      case FAIL -> "fail" + cause;
      case INFO, INVOKE -> "info" + cause;
    };
  }

  /** The node that answered; empty if the system does not report it. */
  public String node() {
    Object node = ended == null ? null : ended.extra().get("node");
    return node == null ? "" : shortened(node);
  }

  /** Its requests, redirects and raw answers; empty if its client does not record them. */
  public List<String> exchange() {
    return ended != null && ended.extra().get(Op.EXCHANGE) instanceof List<?> entries
        ? entries.stream().map(String::valueOf).toList()
        : List.of();
  }

  /** Names its row in a table: {@code 14.200 s, process 6: read}. */
  public String heading() {
    return seconds(from()) + ", process " + process() + ": " + call();
  }

  /** Formats a time as reports do: {@code 14.213 s}. */
  public static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }

  private boolean isInformative(@Nullable Object result) {
    return !Objects.equals(result, invoked.value())
        || Set.of("read", "get", "dequeue").contains(invoked.f());
  }

  private static String text(@Nullable Object value) {
    return shortened(OperationFormatter.value(value));
  }

  private static String shortened(Object value) {
    return ChartFrame.shortened(value.toString(), TEXT_MAX);
  }
}
