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
 * The output of a crashed server or a sanitizer.
 *
 * @param signature the reason and the innermost functions, which identify the bug across runs
 * @param text its first lines, for display
 */
public record ErrorReport(Signature signature, String text) {
  /** With more frames, one bug would get a different signature for each caller that reaches it. */
  private static final int SIGNATURE_FRAMES = 2;

  private static final int LINES_MAX = 60;
  private static final int LINE_LENGTH_MAX = 500;

  private static final String GO_RACE_HEADER = "WARNING: (DATA RACE)$";

  /** Matches in {@code ERROR: AddressSanitizer: heap-use-after-free on address ...}. */
  private static final String SANITIZER_HEADER =
      "(?:ERROR|WARNING): (\\w+Sanitizer: [A-Za-z -]+?)(?= on | \\(|:|$)";

  /** Matches in {@code log.c:12:5: runtime error: division by zero}. */
  private static final String UNDEFINED_BEHAVIOR_HEADER =
      "\\.(?:c|cc|cpp|cxx|h|hh|hpp):\\d+:\\d+: (runtime error: .*)";

  /**
   * Matches the first line of a Go race detector or sanitizer report; exactly one of the three
   * groups captures the error kind.
   */
  public static final Pattern SANITIZER_START =
      Pattern.compile(
          String.join("|", GO_RACE_HEADER, SANITIZER_HEADER, UNDEFINED_BEHAVIOR_HEADER),
          Pattern.MULTILINE);

  /** The last line of such a report. */
  public static final Pattern SANITIZER_END = Pattern.compile("^SUMMARY: \\w+Sanitizer|^={18}$");

  /** Parses a report, which must contain a line that matches {@link #SANITIZER_START}. */
  public static ErrorReport ofSanitizer(String text) {
    MatchResult header = SANITIZER_START.matcher(text).results().findFirst().orElseThrow();
    String kind =
        Stream.of(header.group(1), header.group(2), header.group(3))
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow();
    List<String> stacks = StackFrames.splitStacks(text);
    if (!kind.toLowerCase(Locale.ROOT).contains("data race")) {
      return new ErrorReport(Signature.of(kind, signatureFrames(stacks)), excerpt(text));
    }
    // The first two stacks are the racing accesses. Sort them, since either may come first.
    List<String> accesses =
        stacks.stream()
            .limit(2)
            .flatMap(stack -> StackFrames.topFunctions(stack, /* count= */ 1).stream())
            .sorted()
            .distinct()
            .toList();
    return new ErrorReport(new Signature("data race", accesses), excerpt(text));
  }

  /**
   * Parses the last output of a server.
   *
   * @param status the exit status; used as the reason if the server printed none
   * @param coreDumpStack the stack of the crashed thread, from gdb; may be empty
   */
  public static ErrorReport ofCrash(String status, String output, String coreDumpStack) {
    Optional<CrashReasonFinder.Crash> crash = CrashReasonFinder.crashAtEnd(output);
    if (crash.isPresent() && SANITIZER_START.matcher(crash.get().report()).find()) {
      return ofSanitizer(crash.get().report());
    }
    String report = crash.map(CrashReasonFinder.Crash::report).orElse("");
    // A C assertion message already names its function, so ignore the core dump.
    boolean isAssertion = crash.filter(it -> it.reason().contains(": Assertion `")).isPresent();
    List<String> frames =
        Stream.of(rootCause(report), report, isAssertion ? "" : coreDumpStack)
            .map(text -> signatureFrames(StackFrames.splitStacks(text)))
            .filter(functions -> !functions.isEmpty())
            .findFirst()
            .orElse(List.of());
    Optional<String> message = crash.map(it -> withoutVaryingDetails(it.reason()));
    // Fall back to the last message, unless a signal killed the server: then it may be unrelated.
    if (message.isEmpty() && !status.contains("SIG")) {
      message = CrashReasonFinder.lastMessage(output);
    }
    String text = crash.isPresent() ? report : lastLines(output, /* count= */ 5);
    return new ErrorReport(
        message.map(it -> Signature.of(it, frames)).orElse(new Signature(status, frames)),
        excerpt((text + "\n" + coreDumpStack).strip()));
  }

  private static String lastLines(String text, int count) {
    List<String> lines = text.lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
  }

  /** Extracts the root cause, which Java prints last and Python first. */
  private static String rootCause(String report) {
    String fromLastJavaCause = report.substring(Math.max(0, report.lastIndexOf("\nCaused by: ")));
    return fromLastJavaCause.split("\nThe above exception", 2)[0];
  }

  /**
   * Removes details that vary between runs: the thread name in Rust, and the key of a Python
   * KeyError.
   */
  private static String withoutVaryingDetails(String reason) {
    return reason
        .replaceFirst("^thread '[^']*' (\\(\\d+\\) )?", "")
        .replaceFirst("^KeyError: .*", "KeyError: 'N'");
  }

  /** The program's innermost functions in the first stack, or else in the second. */
  private static List<String> signatureFrames(List<String> stacks) {
    return stacks.stream()
        .limit(2)
        .map(stack -> StackFrames.topFunctions(stack, SIGNATURE_FRAMES))
        .filter(functions -> !functions.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  static String excerpt(String text) {
    return text.lines()
        .limit(LINES_MAX)
        .map(line -> line.substring(0, Math.min(line.length(), LINE_LENGTH_MAX)))
        .collect(Collectors.joining("\n"));
  }
}
