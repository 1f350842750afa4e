package minos.local;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects a missing script interpreter, which the operating system reports as if the script itself
 * were missing.
 */
public final class ScriptInterpreter {
  /**
   * Matches {@code #!/bin/sh}. Like the kernel, it treats a carriage return as part of the
   * interpreter's name.
   */
  private static final Pattern SHEBANG = Pattern.compile("#![ \\t]*([^ \\t\\n]+)");

  private static final int FIRST_LINE_BYTES = 256;

  private ScriptInterpreter() {}

  /** Why the command cannot be started, in one line; empty unless its interpreter is missing. */
  public static Optional<String> describeMissingInterpreter(LocalProgram command) {
    String program = command.commandLine().getFirst();
    File folder = command.folder().toAbsolutePath().toFile();
    return findProgram(program, folder)
        .flatMap(ScriptInterpreter::readInterpreter)
        .filter(interpreter -> !resolve(folder, interpreter).exists())
        .map(interpreter -> message(program, interpreter));
  }

  private static String message(String script, String interpreter) {
    return interpreter.endsWith("\r")
        ? "%s has Windows line ends, so its interpreter %s is not found; save it with Unix line ends"
            .formatted(script, interpreter.strip())
        : "the interpreter %s of %s is missing; install it, or change the first line of the script"
            .formatted(interpreter, script);
  }

  /** Finds the file of a program as Java does: on the PATH of the Minos process. */
  static Optional<File> findProgram(String program, File folder) {
    if (program.contains("/")) {
      return Optional.of(resolve(folder, program)).filter(File::isFile);
    }
    String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
    return Stream.of(path.split(File.pathSeparator, -1))
        .map(pathEntry -> new File(resolve(folder, pathEntry), program))
        .filter(file -> file.isFile() && file.canExecute())
        .findFirst();
  }

  private static File resolve(File folder, String name) {
    File file = new File(name);
    return file.isAbsolute() ? file : new File(folder, name);
  }

  private static Optional<String> readInterpreter(File script) {
    try (InputStream bytes = new FileInputStream(script)) {
      Matcher line =
          SHEBANG.matcher(new String(bytes.readNBytes(FIRST_LINE_BYTES), StandardCharsets.UTF_8));
      return line.lookingAt() ? Optional.of(line.group(1)) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // Fall back to the original start error.
    }
  }
}
