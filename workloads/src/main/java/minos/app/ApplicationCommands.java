package minos.app;

import java.util.List;
import minos.app.bench.BenchCommand;
import minos.app.course.CourseCommand;
import minos.app.flaws.FlawsCommand;
import minos.app.maelstrom.MaelstromCommand;
import minos.app.maelstrom.MaelstromTestCommand;
import minos.app.shell.ShellCommand;
import minos.cli.Console;
import minos.cli.Subcommand;
import minos.cli.SubcommandSource;

/** Lists the commands that the application adds to the harness's commands. */
public final class ApplicationCommands implements SubcommandSource {
  @Override
  public List<Subcommand> subcommands() {
    return List.of(
        BenchCommand::new,
        FlawsCommand::new,
        console -> new ShellCommand(console, System.in),
        CourseCommand::new,
        console -> new MaelstromCommand(),
        new NestedSubcommand(/* parent= */ "maelstrom", MaelstromTestCommand::new));
  }

  private record NestedSubcommand(String parent, Subcommand child) implements Subcommand {
    @Override
    public Object command(Console console) {
      return child.command(console);
    }
  }
}
