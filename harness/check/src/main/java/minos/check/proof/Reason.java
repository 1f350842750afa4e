package minos.check.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * A message with embedded references to history events. References are formatted late: as indices
 * in stored verdicts, and as times in reports.
 */
public final class Reason {
  /** A format specifier, such as {@code %s}, {@code %,d} or {@code %%}. */
  private static final Pattern SPECIFIER = Pattern.compile("%[^a-zA-Z%]*[a-zA-Z%]");

  /** Strings and references; no two strings are adjacent. */
  private final List<Object> parts = new ArrayList<>();

  private Reason() {}

  /** Like {@link String#format}, but preserves the references in the arguments. */
  public static Reason format(String format, @Nullable Object... arguments) {
    Reason reason = new Reason();
    Matcher specifier = SPECIFIER.matcher(format);
    int literalStart = 0;
    int nextArgument = 0;
    while (specifier.find()) {
      Object argument = specifier.group().equals("%%") ? null : arguments[nextArgument++];
      reason.add(format.substring(literalStart, specifier.start()));
      reason.add(
          argument instanceof Reason || argument instanceof Reference
              ? argument
              : specifier.group().formatted(argument));
      literalStart = specifier.end();
    }
    reason.add(format.substring(literalStart));
    return reason;
  }

  /** Concatenates strings, references and reasons. */
  public static Reason of(Object... parts) {
    Reason reason = new Reason();
    List.of(parts).forEach(reason::add);
    return reason;
  }

  public static Reason join(String separator, List<Reason> all) {
    Reason reason = new Reason();
    for (int at = 0; at < all.size(); at++) {
      reason.add(of(at == 0 ? "" : separator, all.get(at)));
    }
    return reason;
  }

  /** Names an operation: {@code process 3's read (ops 12-17)}, where the noun is "read". */
  public static Reason ofOperation(Operation operation, String noun, String remark) {
    return format(
        "process %d's %s%s",
        operation.process(),
        noun,
        Reference.Position.of(operation, remark, /* inParentheses= */ true));
  }

  private void add(Object part) {
    if (part instanceof Reason nested) {
      nested.parts.forEach(this::add);
    } else if (part instanceof Reference) {
      parts.add(part);
    } else if (!parts.isEmpty() && parts.getLast() instanceof String last) {
      parts.set(parts.size() - 1, last + part);
    } else {
      parts.add(part.toString());
    }
  }

  /** A copy with the function applied to each string between references. */
  public Reason mapStrings(UnaryOperator<String> change) {
    return of(
        parts.stream()
            .map(part -> part instanceof String text ? change.apply(text) : part)
            .toArray());
  }

  public Stream<Reference> references() {
    return parts.stream().filter(Reference.class::isInstance).map(Reference.class::cast);
  }

  /**
   * Renders the reason as a string.
   *
   * @param formatter formats each reference
   */
  public String render(Function<Reference, String> formatter) {
    return parts.stream()
        .map(part ->
            part instanceof Reference reference ? formatter.apply(reference) : part.toString())
        .collect(Collectors.joining());
  }

  /** Renders the reason with references as indices. */
  @Override
  public String toString() {
    return render(Reference::formatByIndex);
  }
}
