package minos.outcome.stack;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.text.CrashReasonFinder;

/**
 * What a crashed server or a sanitizer has printed.
 *
 * @param text its first lines, for people
 */
public record ErrorReport(Signature signature, String text) {
  /** More would split a bug by the callers through which it is reached. */
  private static final int FRAMES = 2;

  private static final int LINES_MAX = 60;
  private static final int LINE_MAX = 500;

  /**
   * The first line of a report of Go's race detector or of a sanitizer, with the kind of error in a
   * group.
   */
  public static final Pattern SANITIZER =
      Pattern.compile(
          "WARNING: (DATA RACE)$|(?:ERROR|WARNING): (\\w+Sanitizer: [A-Za-z -]+?)(?= on |"
              + " \\(|:|$)|\\.(?:c|cc|cpp|cxx|h|hh|hpp):\\d+:\\d+: (runtime error: .*)",
          Pattern.MULTILINE);

  /** The last line of such a report. */
  public static final Pattern SANITIZER_END = Pattern.compile("^SUMMARY: \\w+Sanitizer|^={18}$");

  /** Reads a text that has a line of {@link #SANITIZER}. */
  public static ErrorReport ofSanitizer(String text) {
    MatchResult first = SANITIZER.matcher(text).results().findFirst().orElseThrow();
    String kind =
        Stream.of(first.group(1), first.group(2), first.group(3))
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow();
    List<String> stacks = StackFrames.stacks(text);
    if (!kind.toLowerCase(Locale.ROOT).contains("data race")) {
      return new ErrorReport(Signature.of(kind, topFrames(stacks)), excerpt(text));
    }
    // Either access may come first.
    List<String> accesses =
        stacks.stream()
            .limit(2)
            .flatMap(stack -> StackFrames.top(stack, 1).stream())
            .sorted()
            .distinct()
            .toList();
    return new ErrorReport(new Signature("data race", accesses), excerpt(text));
  }

  /**
   * Reads the last output of a server.
   *
   * @param status how it has ended, which is the reason if it has printed none
   * @param coreStack of the thread that crashed, from gdb; may be empty
   */
  public static ErrorReport ofCrash(String status, String output, String coreStack) {
    Optional<CrashReasonFinder.Crash> crash = CrashReasonFinder.atEnd(output);
    if (crash.isPresent() && SANITIZER.matcher(crash.get().report()).find()) {
      return ofSanitizer(crash.get().report());
    }
    String report = crash.map(CrashReasonFinder.Crash::report).orElse("");
    // An assertion of C names its function, so its identity need not depend on a core dump.
    boolean isAssertion =
        crash.filter(it -> it.reason().matches("(?s).*: Assertion `.*")).isPresent();
    List<String> frames =
        Stream.of(rootCause(report), report, isAssertion ? "" : coreStack)
            .map(text -> topFrames(StackFrames.stacks(text)))
            .filter(found -> !found.isEmpty())
            .findFirst()
            .orElse(List.of());
    // A server that dies of a signal has not chosen its last line.
    Optional<String> message =
        crash
            .map(it -> withoutData(it.reason()))
            .or(() ->
                status.contains("SIG") ? Optional.empty() : CrashReasonFinder.lastMessage(output));
    String text =
        crash.isPresent()
            ? report
            : String.join(
                "\n", output.lines().toList().reversed().stream().limit(5).toList().reversed());
    return new ErrorReport(
        message.map(it -> Signature.of(it, frames)).orElse(new Signature(status, frames)),
        excerpt((text + "\n" + coreStack).strip()));
  }

  /** Java prints it last, and Python first. */
  private static String rootCause(String report) {
    return report.substring(Math.max(0, report.lastIndexOf("\nCaused by: ")))
        .split("\nThe above exception", 2)[0];
  }

  /** Rust names the thread, which may be any; Python's KeyError has only the key. */
  private static String withoutData(String reason) {
    return reason
        .replaceFirst("^thread '[^']*' (\\(\\d+\\) )?", "")
        .replaceFirst("^KeyError: .*", "KeyError: 'N'");
  }

  private static List<String> topFrames(List<String> stacks) {
    return stacks.stream()
        .limit(2)
        .map(stack -> StackFrames.top(stack, FRAMES))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  static String excerpt(String text) {
    return text.lines()
        .limit(LINES_MAX)
        .map(line -> line.substring(0, Math.min(line.length(), LINE_MAX)))
        .collect(Collectors.joining("\n"));
  }
}
