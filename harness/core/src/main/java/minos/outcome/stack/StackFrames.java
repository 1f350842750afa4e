package minos.outcome.stack;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the program's own functions in a stack trace of Go, Java, Rust, C, C++, Python or Node.js.
 */
final class StackFrames {
  /** Functions that only report a failure, and so appear at the top of many unrelated stacks. */
  private static final Pattern FAILURE_REPORTER =
      Pattern.compile(
          "(?i)(^|[.:])_*(assert\\w*|panicf?|fatal\\w*|must|abort|die|check(State|Argument|NotNull)?)$");

  /**
   * Generated parts of a function name, such as the 2 in Go's {@code append.func2}, Rust's {@code
   * ::h<hash>} and GCC's {@code .isra.0}. They are removed, since adding a closure renumbers the
   * others.
   */
  private static final Pattern COMPILER_SUFFIX =
      Pattern.compile(
          "(?<=\\$|\\.func|\\.gowrap)[\\d.]*\\d|::h\\p{XDigit}{16}|\\.(isra|part|constprop|cold)[.\\d]*");

  /** Each format has two regexes: one for any frame, and one for the runtime's frames. */
  private static final List<Format> FORMATS =
      List.of(
          // Java: at com.example.Log.append(Log.java:12)
          new Format(
              "^[ \\t]+at (?:[\\w.@+-]*/){0,2}([\\w.$<>]+)\\(.*",
              "[ /](java|javax|jdk|sun|com\\.sun|kotlin|scala|clojure)\\."),
          // Python: File "log.py", line 12, in append
          new Format(
              "^[ |]+File \".*\", line \\d+,? in (.+)",
              "/lib(64)?/python[\\d.]+t?/(?!(site|dist)-packages)|\"<frozen "),
          // Go: main.(*Log).append(0xc000010000), and its file in the next line
          new Format(
              "^ *(\\S+)\\([^()\\n]*\\)\\n[ \\t]+\\S.*\\.(?:go|s):\\d+.*",
              "^ *(runtime|sync|internal|net|os|io|bufio|bytes|strings|time|log|fmt|syscall|reflect|encoding|context|sort|slices)[./]|go\\.uber\\.org/zap"),
          // Rust: 3: store::log::append
          new Format(
              "^ +\\d+: +(?:0x\\p{XDigit}+ - )?(.+)",
              " <?&?(std|core|alloc|tokio)::|^[^:]*: +(rust_|__|<unknown>|<\\w+ as core::)"),
          // gdb and the sanitizers: #1 0x4011d6 in append (log=0x0) at log.c:12
          new Format(
              "^ *#\\d+ +(?:0x\\p{XDigit}+ in )?((?:\\(anonymous"
                  + " namespace\\))?[A-Za-z_][^\\s(]*).*",
              "^ *#\\d+ +(\\S+ in"
                  + " )?(__|_start|std::|core::|operator)|/lib(c|pthread|stdc\\+\\+|[atl]san|ubsan)[.-]|sanitizer|compiler-rt|sysdeps/|"
                  + " \\./(nptl|stdlib|assert|malloc|debug|libio|stdio-common)/"),
          // Node.js: at Log.append (/app/log.js:12:3), or only the file
          new Format(
              "^ +at (?:async |new )?(?:\\S*/)?([^\\s:]+)(?:.*"
                  + " \\(.*:\\d+\\)|(?<=js|ts):\\d+:\\d+)(?: \\{)?$",
              "\\bnode:"));

  /**
   * How a language prints a frame.
   *
   * @param frame matches a frame, with the function in its first group
   * @param runtimeFrame matches within frames of the runtime and the standard library
   */
  private record Format(Pattern frame, Pattern runtimeFrame) {
    Format(String frame, String runtimeFrame) {
      this(Pattern.compile(frame, Pattern.MULTILINE), Pattern.compile(runtimeFrame));
    }

    List<String> applicationFunctions(String trace) {
      return frame
          .matcher(trace)
          .results()
          .filter(match -> !runtimeFrame.matcher(match.group()).find())
          .map(match -> COMPILER_SUFFIX.matcher(match.group(1).strip()).replaceAll(""))
          .filter(name -> !FAILURE_REPORTER.matcher(name).find())
          .toList();
    }
  }

  private StackFrames() {}

  /** The innermost functions; recursive calls count once. */
  static List<String> topFunctions(String trace, int count) {
    List<String> all =
        FORMATS.stream()
            .map(format -> format.applicationFunctions(trace))
            .filter(functions -> !functions.isEmpty())
            .findFirst()
            .orElse(List.of());
    boolean isPythonTraceback = trace.contains("(most recent call last)");
    List<String> innermostFirst = isPythonTraceback ? all.reversed() : all;
    return innermostFirst.stream().distinct().limit(count).toList();
  }

  /** Splits output at empty lines, which separate the stacks of threads in all these languages. */
  static List<String> splitStacks(String text) {
    if (text.startsWith("Traceback")) {
      // Keep a Python traceback whole: other threads may print empty lines into it.
      return List.of(text);
    }
    return Pattern.compile("\\n[ \\t]*\\n")
        .splitAsStream(text)
        .filter(part -> FORMATS.stream().anyMatch(format -> format.frame().matcher(part).find()))
        .toList();
  }
}
