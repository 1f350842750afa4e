package minos.store.request;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Client.Completion;
import minos.history.Op;

/**
 * Records the requests, redirects and raw answers of one operation. It leaves out headers, which
 * often hold credentials.
 */
public final class ExchangeLog {
  private final int lengthMax;
  private final List<String> entries = new ArrayList<>();

  /**
   * @param lengthMax how many characters to keep of a URL, a body, a command or an output
   */
  public ExchangeLog(int lengthMax) {
    this.lengthMax = lengthMax;
  }

  void sent(String method, String url, Optional<String> body) {
    entries.add(method + part(" ", url) + part(" ", body.orElse("")));
  }

  void ran(List<String> command) {
    entries.add(part("", String.join(" ", command)));
  }

  void redirected(int status, URI target) {
    entries.add("redirected " + status + part(" to ", target.toString()));
  }

  void answered(RequestResult.Answer answer) {
    entries.add(
        "answered "
            + answer.status()
            + part(": ", answer.text())
            + part("\nstderr: ", answer.errors()));
  }

  private String part(String prefix, String text) {
    return text.isBlank() ? "" : prefix + shortened(text, lengthMax).stripTrailing();
  }

  /** The dots let {@link minos.cluster.Secrets} recognize a secret that was cut in two. */
  static String shortened(String text, int lengthMax) {
    if (text.length() <= lengthMax) {
      return text;
    }
    int end = Character.isLowSurrogate(text.charAt(lengthMax)) ? lengthMax - 1 : lengthMax;
    return text.substring(0, end) + "... (" + text.length() + " characters)";
  }

  /** The first entry is the request. */
  public List<String> entries() {
    return List.copyOf(entries);
  }

  public Completion addTo(Completion completion) {
    Map<String, Object> extra = new HashMap<>(completion.extra());
    extra.put(Op.EXCHANGE, entries());
    return new Completion(completion.type(), completion.value(), extra);
  }
}
