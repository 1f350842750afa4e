package minos.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import minos.local.LocalProgram;
import minos.text.BundledText;

/**
 * Sets the variables with which runtimes print stacks and assertions. The user's own values stay.
 */
final class DiagnosticEnvironment {
  private static final String PYTHON_HOOK = "sitecustomize.py";

  private DiagnosticEnvironment() {}

  static LocalProgram of(LocalProgram server, ProgramOutput output, String node)
      throws IOException {
    Map<String, String> given = new HashMap<>(System.getenv());
    given.putAll(server.environment());
    Map<String, String> added =
        new HashMap<>(Map.of("RUST_BACKTRACE", "1", "UBSAN_OPTIONS", "print_stacktrace=1"));
    added.keySet().removeAll(given.keySet());
    // An SDK empties its file at each start, so servers cannot share one that Minos has inherited.
    added.put("ANTITHESIS_SDK_LOCAL_OUTPUT", output.newAssertionFile(node).toString());
    added.keySet().removeAll(server.environment().keySet());
    added.put("NODE_OPTIONS", (given.getOrDefault("NODE_OPTIONS", "") + " --trace-sigint").strip());
    String pythonPath = given.getOrDefault("PYTHONPATH", "");
    added.put(
        "PYTHONPATH",
        pythonHook(output.folder())
            + (pythonPath.isEmpty() ? "" : File.pathSeparator + pythonPath));
    return server.with(added);
  }

  private static synchronized Path pythonHook(Path parent) throws IOException {
    Path folder = parent.resolve("python");
    if (!Files.exists(folder)) {
      Files.writeString(
          Files.createDirectory(folder).resolve(PYTHON_HOOK),
          BundledText.of(DiagnosticEnvironment.class, PYTHON_HOOK));
    }
    return folder;
  }
}
