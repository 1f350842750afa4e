package minos.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Lists all commands, options, known values of options, and exit codes, one line each. */
public final class OfferedCommands {
  private final Set<String> lines = new TreeSet<>();

  private OfferedCommands() {}

  public static Set<String> lines() {
    PrintWriter nowhere = new PrintWriter(new StringWriter());
    Console console = new Console(nowhere, nowhere, false, false, 100);
    OfferedCommands all = new OfferedCommands();
    Main.fullCommandLine(console, InstalledExtensions.fromClassPath())
        .getSubcommands()
        .values()
        .forEach(all::add);
    return all.lines;
  }

  private void add(CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    String name = command.qualifiedName(" ");
    lines.add(name);
    command
        .usageMessage()
        .exitCodeList()
        .keySet()
        .forEach(code -> lines.add(name + " exits with " + code));
    command
        .options()
        .forEach(option -> {
          for (String each : option.names()) {
            add(name, each, option);
          }
        });
    command.positionalParameters().forEach(each -> add(name, "ARGUMENT " + each.index(), each));
    line.getSubcommands().values().forEach(this::add);
  }

  private void add(String command, String name, ArgSpec argument) {
    boolean hasValue = argument.arity().max() > 0;
    String list = argument.splitRegex().isEmpty() ? "" : argument.splitRegex() + "...";
    lines.add(command + " " + name + (hasValue && name.startsWith("-") ? " VALUE" + list : ""));
    if (argument.required()) {
      lines.add(command + " needs " + name);
    }
    if (argument.completionCandidates() != null) {
      for (String value : argument.completionCandidates()) {
        lines.add(name + " " + (argument.type().isEnum() ? value.toLowerCase(Locale.ROOT) : value));
      }
    }
  }
}
