package minos.external;

import java.io.IOException;
import minos.history.JsonValueNormalizer;
import minos.history.read.json.JsonOpParser;
import minos.json.JsonTrees;
import minos.local.LocalProgram;
import minos.local.ProcessGroups;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A user's program that reads and writes JSON lines.
 *
 * @param title the name of the program in messages, such as {@code store.yaml:9: the model}
 */
public record UserProgram(String title, LocalProgram command) {

  /**
   * Starts the program.
   *
   * @throws IllegalArgumentException if it does not start
   */
  RunningUserProgram start() {
    try {
      return new RunningUserProgram(this, ProcessGroups.start(command));
    } catch (IOException e) {
      throw failure("does not start: " + e.getMessage());
    }
  }

  IllegalArgumentException failure(String problem) {
    return new IllegalArgumentException(title + " " + problem);
  }

  /**
   * Parses a line of the program's output.
   *
   * @throws IllegalArgumentException if the line is not JSON
   */
  JsonNode parseJson(String line) {
    try {
      return JsonTrees.UNAMBIGUOUS.readTree(line);
    } catch (JacksonException e) {
      throw badLineError(line, "which " + JsonTrees.whyRefused(line) + "; log to standard error");
    }
  }

  IllegalArgumentException badLineError(String line, String why) {
    return failure("wrote '%s', %s".formatted(abbreviate(line), why));
  }

  /** Cuts a line off after 150 characters. */
  public static String abbreviate(String line) {
    return line.replaceFirst("(?s)(.{150}).+", "$1...");
  }

  /** Converts JSON to a value for the history. */
  public static @Nullable Object toValue(JsonNode node) {
    return JsonValueNormalizer.canonical(JsonTrees.toJava(node));
  }

  /**
   * Converts a line of JSON to a value for the history. Avoids Jackson's mapper, which is slow to
   * load.
   */
  @Nullable Object toValue(String line) {
    try {
      return JsonValueNormalizer.canonical(JsonOpParser.parseValue(line));
    } catch (JacksonException e) {
      return toValue(parseJson(line)); // Jackson is more lenient, and reports errors.
    }
  }
}
