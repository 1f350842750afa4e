package minos.store.request;

import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The result of a single attempt to send a request. */
public sealed interface RequestResult {
  int QUOTED_MAX = 300;

  default String inWords() {
    return switch (this) {
      case NotSent(String why) -> why;
      case NoAnswer(String why) -> why;
      case TooLarge(String why) -> why;
      case Answer answer -> answer.toString();
    };
  }

  /**
   * @param status of HTTP or gRPC, or exit code of a command
   * @param text body of the response, or standard output
   * @param errors standard error of a command, or the name and the message of a gRPC status
   * @param unframedFrom where a response came from that stated no length, so that it may be cut off
   */
  record Answer(int status, String text, String errors, Optional<URI> unframedFrom)
      implements RequestResult {
    public Answer(int status, String text, String errors) {
      this(status, text, errors, Optional.empty());
    }

    boolean holds(Pattern part) {
      return part.matcher(text).find() || part.matcher(errors).find();
    }

    @Override
    public String toString() {
      String whole = (text + " " + errors).strip();
      // Python names the error in its last line.
      String words =
          whole.startsWith("Traceback (most recent call last)")
              ? whole.substring(whole.lastIndexOf('\n') + 1)
              : whole;
      // Errors stand in sentences and tables, so they have one line.
      String quoted =
          ExchangeLog.shortened(words, QUOTED_MAX)
              .lines()
              .map(String::strip)
              .collect(Collectors.joining(" "));
      return "answered " + status + (quoted.isEmpty() ? "" : ": " + quoted);
    }
  }

  /** The request was not sent, so it had no effect. */
  record NotSent(String why) implements RequestResult {}

  /** There was no answer, so the request may have taken effect. */
  record NoAnswer(String why) implements RequestResult {}

  /** There was an answer, which Minos has not read to its end. */
  record TooLarge(String why) implements RequestResult {}
}
