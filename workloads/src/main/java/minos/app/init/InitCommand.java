package minos.app.init;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.Callable;
import minos.app.init.project.DescriptionDraft;
import minos.app.init.project.StoreProject;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.text.MinosCommandName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code minos init}: writes a first store description, based on the files of a project. */
@Command(
    name = "init",
    header = "Write a description of the store in this folder.",
    description = {
      "",
      "Looks at the Dockerfile, build files and source code for the command, ports, settings and"
          + " paths of a server. Writes a comment with an example for everything that it does "
          + "not find. It never"
          + " changes a file that exists.",
      ""
    },
    mixinStandardHelpOptions = true,
    footer = {"  minos init", "  minos try"})
final class InitCommand implements Callable<Integer> {
  /** The name of a store description in the folder of its project. */
  static final String FILE = "minos.yaml";

  private final Console console;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      defaultValue = FILE,
      description = "File to write, in the folder of the project (default: ${DEFAULT-VALUE}).")
  private Path file = Path.of(FILE);

  InitCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws BadArguments {
    Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file);
    BadArguments.unless(
        Files.isDirectory(folder), "cannot write " + file + ": there is no folder " + folder);
    StoreProject project;
    try {
      project = StoreProject.of(folder);
      Path unused =
          Files.writeString(file, DescriptionDraft.of(project), StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      throw new BadArguments(file + " exists and was not changed; rename it, or name another file");
    } catch (IOException e) {
      throw new BadArguments("cannot write " + file + ": " + e.getMessage());
    }
    project
        .composeMistake()
        .ifPresent(mistake -> console.complain("the compose file is not used: " + mistake));
    console.say("Wrote " + file + ". Check its requests, then:");
    console.say("");
    project.build().ifPresent(build -> console.say("  " + build));
    console.say("  " + MinosCommandName.get() + " try " + file);
    console.say("  " + MinosCommandName.get() + " run --system exec --program " + file);
    return ExitCode.VALID;
  }
}
