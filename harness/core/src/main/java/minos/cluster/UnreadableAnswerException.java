package minos.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Thrown if a server's answer is too large or contains no result. It may hide a violation, so it
 * must not count as an ordinary failure.
 */
public final class UnreadableAnswerException extends IOException {
  /** The field that marks the completion of an operation with such an answer. */
  public static final String MARKER_FIELD = "unreadable";

  public UnreadableAnswerException(String message) {
    super(message);
  }

  /** A copy of a completion with {@link #MARKER_FIELD}. */
  public static Client.Completion markUnreadable(Client.Completion completion) {
    Map<String, Object> extra = new TreeMap<>(completion.extra());
    extra.put(MARKER_FIELD, true);
    return new Client.Completion(completion.type(), completion.value(), extra);
  }
}
