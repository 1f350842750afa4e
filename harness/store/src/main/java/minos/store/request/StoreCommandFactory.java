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
 * Creates the commands of a store description. They search {@link #PROGRAMS_FOLDER} before the
 * machine's PATH, so that a store can be tested without being installed.
 */
public final class StoreCommandFactory {
  /** Folder for programs, beside the description. */
  public static final String PROGRAMS_FOLDER = ".minos/bin";

  private static final String PATH = "PATH";

  private StoreCommandFactory() {}

  /**
   * Creates a command.
   *
   * @param folder the folder of the description
   */
  public static LocalProgram create(
      List<String> argv, Path folder, Map<String, String> environment) {
    Path programsFolder = folder.resolve(PROGRAMS_FOLDER).toAbsolutePath();
    if (!Files.isDirectory(programsFolder)) {
      return new LocalProgram(argv, folder, environment);
    }
    Map<String, String> variables = new TreeMap<>();
    variables.put(
        PATH, programsFolder + File.pathSeparator + System.getenv().getOrDefault(PATH, ""));
    variables.putAll(environment);
    // Java looks programs up in its own PATH, not the child's, so look in the folder here.
    List<String> resolvedArgv = new ArrayList<>(argv);
    if (!argv.isEmpty() && !argv.getFirst().contains("/")) {
      Path program = programsFolder.resolve(argv.getFirst());
      if (Files.isExecutable(program)) {
        resolvedArgv.set(0, program.toString());
      }
    }
    return new LocalProgram(resolvedArgv, folder, variables);
  }
}
