package minos.host;

import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.local.LocalProgram;

/** Gets the stacks of native programs. All results are empty if gdb is missing or fails. */
public final class Gdb {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String BACKTRACE_ALL_THREADS = "thread apply all bt 30";

  /**
   * Matches a line of {@code info proc mappings}, such as {@code 0x400000 ... /usr/bin/etcd}. The
   * first such file is the program.
   */
  private static final Pattern MAPPED_FILE = Pattern.compile("(?m)^\\s*0x.*?\\s(/.*?)\\s*$");

  private Gdb() {}

  public static String processStacks(long pid) {
    return stacksOrEmpty(run(BACKTRACE_ALL_THREADS, "-p", String.valueOf(pid)));
  }

  public static String coreStacks(Path core) {
    return runOnCore(BACKTRACE_ALL_THREADS, core);
  }

  public static String crashStack(Path core) {
    return runOnCore("bt 30", core)
        .lines()
        .filter(line -> line.startsWith("#"))
        .distinct()
        .collect(Collectors.joining("\n"));
  }

  private static String runOnCore(String command, Path core) {
    Matcher program = MAPPED_FILE.matcher(run("info proc mappings", "-c", core.toString()));
    return program.find() ? stacksOrEmpty(run(command, program.group(1), core.toString())) : "";
  }

  private static String stacksOrEmpty(String output) {
    boolean hasSecondFrame = output.contains("\n#1 ");
    return hasSecondFrame ? output : "";
  }

  private static String run(String command, String... target) {
    return LocalProgram.find("gdb").isEmpty()
        ? ""
        : LocalProgram.of(
                "gdb",
                "-nx",
                "-batch",
                "-iex",
                "set auto-load python-scripts off",
                "-iex",
                "set print frame-arguments none",
                "-ex",
                command)
            .withArguments(target)
            .withEnvironment("DEBUGINFOD_URLS", "") // do not download debug symbols
            .run(TIMEOUT)
            .output();
  }
}
