package minos.app.course;

import minos.cli.Console;
import minos.cli.Subcommand;

/** Adds the command {@code minos course}. */
public final class CourseCommandProvider implements Subcommand {
  @Override
  public Object command(Console console) {
    return new CourseCommand(console);
  }
}
