package minos.cli;

import java.util.List;

/** The commands of a module of Minos, found by {@link java.util.ServiceLoader}. */
public interface SubcommandSource {
  List<Subcommand> subcommands();
}
