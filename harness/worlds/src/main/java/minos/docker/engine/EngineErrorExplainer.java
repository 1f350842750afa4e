package minos.docker.engine;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.text.MinosCommandName;

/** Explains errors of the Docker engine to users. */
public final class EngineErrorExplainer {
  /** Matches {@code failed to create task: ... exec: "etcd": executable file not found}. */
  private static final Pattern NO_PROGRAM =
      Pattern.compile("failed to create .*exec: \"([^\"]*)\": .*(?:no such file|not found).*");

  private EngineErrorExplainer() {}

  /** Adds advice to an error of the engine. */
  public static String explain(String lastErrorLine) {
    Matcher noProgram = NO_PROGRAM.matcher(lastErrorLine);
    if (noProgram.find()) {
      String programName = noProgram.group(1);
      return noProgram.replaceFirst(
          "its image has no program " + Matcher.quoteReplacement(programName));
    }
    if (lastErrorLine.contains("already in use by container")
        || lastErrorLine.contains("network with name")) {
      return "another run uses this name; choose another, or remove that run: " + lastErrorLine;
    }
    if (lastErrorLine.contains("port is already allocated")
        || lastErrorLine.contains("address already in use")) {
      return "a port on the Docker host is in use: " + lastErrorLine;
    }
    if (lastErrorLine.toLowerCase(Locale.ROOT).contains("no such image")) {
      return lastErrorLine + "; " + MinosCommandName.get() + " doctor shows how to get this image";
    }
    return lastErrorLine;
  }
}
