package minos.check.proof;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.history.Mismatch;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/** Formats operations and values for users, such as {@code process 3 read 2 (ops 1801-1807)}. */
public final class OperationFormatter {
  private static final int LISTED_OPERATIONS_MAX = 4;
  private static final int DEPTH_MAX = 20;
  private static final int ELEMENTS_MAX = 24;
  private static final int LENGTH_MAX = 200;

  /** Strings that need no quotation marks, such as {@code node-1} or {@code a/b.txt}. */
  private static final Pattern UNQUOTED_STRING = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_./:@-]*");

  private static final Set<String> RESERVED_WORDS = Set.of("nil", "null", "true", "false");

  private OperationFormatter() {}

  /** Formats an operation, such as {@code process 3 read 2 (ops 1801-1807)}. */
  public static Reason phrase(Operation operation) {
    String failure = operation.isFailed() ? ", which failed" : "";
    if (Mismatch.of(operation) != Mismatch.NO) {
      failure += " because the value differed";
    }
    return Reason.format(
        "process %d %s%s%s",
        operation.process(),
        describeAction(operation),
        failure,
        position(operation, /* inParentheses= */ true));
  }

  /**
   * Formats an operation whose meaning only its model knows: {@code process 3 called release(2) and
   * got true}.
   */
  public static Reason genericPhrase(Operation operation) {
    Object argument = operation.argument();
    return Reason.format(
        "process %d called %s(%s)%s%s",
        operation.process(),
        operation.f(),
        argument == null ? "" : value(argument),
        operation.isOk() ? " and got " + value(operation.result()) : "",
        position(operation, /* inParentheses= */ true));
  }

  /** Formats the process and position of an operation: {@code process 3, ops 1801-1807}. */
  static Reason processAndPosition(Operation operation) {
    return Reason.of(
        "process ", operation.process(), position(operation, /* inParentheses= */ false));
  }

  /** Joins two operations by "then"; formats only one if both are the same. */
  static Reason joinWithThen(Operation first, Operation second) {
    return first.equals(second)
        ? phrase(first)
        : Reason.of(phrase(first), ", then ", phrase(second));
  }

  /** Joins values by "or": {@code 3, 5 or nil}. */
  static String joinWithOr(List<String> values) {
    return joinWithCommas(values.stream().map(Reason::of).toList(), " or ").toString();
  }

  private static Reason joinWithCommas(List<Reason> items, String lastSeparator) {
    return items.size() < 2
        ? Reason.join("", items)
        : Reason.of(
            Reason.join(", ", items.subList(0, items.size() - 1)), lastSeparator, items.getLast());
  }

  /**
   * Lists operations, at most a few: {@code process 1 wrote 1 (ops 0-1), process 2 wrote 2 (ops
   * 2-3) and 7 more}.
   */
  static Reason formatList(List<Operation> operations) {
    List<Reason> named =
        operations.stream().limit(LISTED_OPERATIONS_MAX).map(OperationFormatter::phrase).toList();
    int omittedCount = operations.size() - named.size();
    return omittedCount > 0
        ? Reason.of(Reason.join(", ", named), " and ", omittedCount, " more")
        : joinWithCommas(named, " and ");
  }

  /** "stack" for a pop, otherwise "queue". */
  static String containerName(Operation removal) {
    return removal.f().equals("pop") ? "stack" : "queue";
  }

  /** Describes a removal that found the object empty, and the additions that contradict it. */
  static Reason explainNeverEmpty(Certificate.NeverEmpty certificate) {
    // Only additions have an argument.
    List<Operation> additions =
        certificate.addsAndRemovals().stream()
            .filter(operation -> operation.argument() != null)
            .toList();
    return Reason.format(
        "%s, although it was never empty during that %s: %s",
        phrase(certificate.dequeue()), certificate.dequeue().f(), formatList(additions));
  }

  private static String describeAction(Operation operation) {
    Object argument = operation.argument();
    return switch (operation.f()) {
      case "read" -> describeRead("read ", operation);
      case "get" -> describeRead("got ", operation);
      case "write" -> "wrote " + value(argument);
      case "put" -> "put " + value(argument);
      case "delete" -> "deleted the value";
      case "cas" ->
          argument instanceof List<?> pair && pair.size() == 2
              ? "swapped %s for %s".formatted(value(pair.get(0)), value(pair.get(1)))
              : "swapped " + value(argument);
      case "enqueue" -> "enqueued " + value(argument);
      case "dequeue" -> describeRemoval("dequeued ", "found the queue empty", operation);
      case "push" -> "pushed " + value(argument);
      case "pop" -> describeRemoval("popped ", "found the stack empty", operation);
      case "append" -> "appended " + value(argument);
      case "add" ->
          "added "
              + value(argument)
              + suffixIfFalse(operation, "which was there already")
              + countSuffix(operation);
      case "remove" ->
          "removed " + value(argument) + suffixIfFalse(operation, "which was not there");
      case "contains" ->
          "looked for %s and %s"
              .formatted(
                  value(argument), returnedFalse(operation) ? "did not find it" : "found it");
      case "increment", "inc" ->
          "added " + (argument == null ? "1" : value(argument)) + countSuffix(operation);
      case "decrement" ->
          "subtracted " + (argument == null ? "1" : value(argument)) + countSuffix(operation);
      case "acquire" -> "acquired the lock" + tokenSuffix(operation);
      case "release" ->
          "released the lock" + (argument instanceof Long token ? " with token " + token : "");
      default ->
          operation.isOk()
              ? "did %s %s and saw %s"
                  .formatted(operation.f(), value(argument), value(operation.result()))
              : "did %s %s".formatted(operation.f(), value(argument));
    };
  }

  private static String describeRead(String verb, Operation operation) {
    if (!operation.isOk()) {
      return verb + "something";
    }
    Object result = operation.result();
    return verb + (result == null ? "nothing" : value(result));
  }

  private static String describeRemoval(String verb, String ifEmpty, Operation operation) {
    if (!operation.isOk()) {
      return verb + "something or nothing";
    }
    Object result = operation.result();
    return result == null ? ifEmpty : verb + value(result);
  }

  private static String suffixIfFalse(Operation operation, String suffix) {
    return returnedFalse(operation) ? ", " + suffix : "";
  }

  /** Whether the result is {@code false} or {@code [element, false]}. */
  private static boolean returnedFalse(Operation operation) {
    Object result = operation.result();
    return operation.isOk()
        && (Objects.equals(result, false)
            || (result instanceof List<?> pair
                && pair.size() == 2
                && Objects.equals(pair.get(1), false)));
  }

  /**
   * Formats the counter value that an addition returned, unless the result just echoes the
   * argument.
   */
  private static String countSuffix(Operation addition) {
    return addition.isOk()
            && addition.result() instanceof Long count
            && !count.equals(addition.argument())
        ? " and got " + count
        : "";
  }

  private static String tokenSuffix(Operation operation) {
    return operation.isOk() && operation.result() instanceof Long token
        ? " with token " + token
        : "";
  }

  /** The verb for adding a value to the object, such as {@code written}. */
  static String verbForWrite(Certificate.UnwrittenValue certificate) {
    Operation example =
        certificate.writes().isEmpty() ? certificate.reader() : certificate.writes().getFirst();
    return switch (example.f()) {
      case "dequeue", "enqueue" -> "enqueued";
      case "pop", "push" -> "pushed";
      case "append" -> "appended";
      case "add", "remove", "contains" -> "added";
      case "read" -> certificate.reader().result() instanceof List<?> ? "added" : "written";
      default -> "written";
    };
  }

  /** "in which 3" if the value is one element of the read's result, otherwise "which". */
  static String whichClause(Certificate.UnwrittenValue certificate) {
    return certificate.reader().result() instanceof List<?> elements
            && elements.contains(certificate.value())
        ? "in which " + value(certificate.value())
        : "which";
  }

  /** Formats a number of times: {@code once}, or {@code 3 times}. */
  static String formatTimes(int count) {
    return count == 1 ? "once" : count + " times";
  }

  static String formatAdditionCount(long count) {
    return count == 1 ? "1 addition" : count + " additions";
  }

  /**
   * Formats a value, truncating it if long. Quotes ambiguous strings, to tell {@code "1"} from 1.
   */
  public static String value(@Nullable Object value) {
    return truncate(formatValue(value, DEPTH_MAX));
  }

  private static String formatValue(@Nullable Object value, int remainingDepth) {
    return switch (value) {
      case null -> "nil";
      case String text ->
          UNQUOTED_STRING.matcher(text).matches() && !RESERVED_WORDS.contains(text)
              ? text
              : '"' + text + '"';
      case List<?> elements when remainingDepth == 0 -> "[...]";
      case List<?> elements -> {
        String shown =
            elements.stream()
                .limit(ELEMENTS_MAX)
                .map(element -> formatValue(element, remainingDepth - 1))
                .collect(Collectors.joining(", "));
        int omittedCount = elements.size() - ELEMENTS_MAX;
        yield "[" + shown + (omittedCount > 0 ? ", ... %d more]".formatted(omittedCount) : "]");
      }
      default -> value.toString();
    };
  }

  /** The type of a value, such as {@code a string}. */
  static String typeName(@Nullable Object value) {
    return switch (value) {
      case null -> "nil";
      case String text -> "a string";
      case Long number -> "an integer";
      case Number number -> "a floating-point number";
      case Boolean truth -> "a boolean";
      case List<?> list -> "a list";
      default -> "an object";
    };
  }

  static String truncate(String text) {
    return text.length() > LENGTH_MAX
        ? text.substring(0, LENGTH_MAX) + "... (%d characters)".formatted(text.length())
        : text;
  }

  private static Reference position(Operation operation, boolean inParentheses) {
    if (operation.completion().isEmpty()) {
      return Reference.Position.of(operation, Reference.Position.NEVER_COMPLETED, inParentheses);
    }
    String remark = operation.isUnknown() ? "outcome unknown" : "";
    return Reference.Position.of(operation, remark, inParentheses);
  }
}
