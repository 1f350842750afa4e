package minos.store.request;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.local.LocalProgram;

/**
 * Creates the commands of a store description. They find the programs in {@link #PROGRAMS} before
 * those of the machine, so that a store can be tested without being installed.
 */
public final class StoreCommandFactory {
  /** Folder for programs, beside the description. */
  public static final String PROGRAMS = ".minos/bin";

  private static final String PATH = "PATH";

  private StoreCommandFactory() {}

  /**
   * @param folder of the description
   */
  public static LocalProgram of(List<String> words, Path folder, Map<String, String> environment) {
    Path programs = folder.resolve(PROGRAMS).toAbsolutePath();
    if (!Files.isDirectory(programs)) {
      return new LocalProgram(words, folder, environment);
    }
    Map<String, String> variables = new TreeMap<>();
    variables.put(PATH, programs + File.pathSeparator + System.getenv().getOrDefault(PATH, ""));
    variables.putAll(environment);
    // Java looks for a program on its own PATH, not on that of the new process.
    List<String> found = new ArrayList<>(words);
    if (!words.isEmpty() && !words.getFirst().contains("/")) {
      Path program = programs.resolve(words.getFirst());
      found.set(0, Files.isExecutable(program) ? program.toString() : words.getFirst());
    }
    return new LocalProgram(found, folder, variables);
  }
}
