package minos.store.request;

import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.host.cluster.ServerLocation;

/**
 * Records the requests, redirects and raw answers of one operation. It leaves out most headers,
 * which often hold credentials.
 */
public final class ExchangeLog {
  private final int lengthMax;
  private final List<String> entries = new ArrayList<>();
  private final List<RequestResult.Answer> redirects = new ArrayList<>();
  private Optional<URI> lastRedirect = Optional.empty();
  private Optional<RequestResult.Answer> lastAnswer = Optional.empty();

  /**
   * Creates an empty log.
   *
   * @param lengthMax how many characters to keep of a URL, a body, a command or an output
   */
  public ExchangeLog(int lengthMax) {
    this.lengthMax = lengthMax;
  }

  void recordRequest(String method, String url, Optional<String> body) {
    lastRedirect = Optional.empty();
    redirects.clear();
    entries.add(method + prefixedExcerpt(" ", url) + prefixedExcerpt(" ", body.orElse("")));
  }

  /** Adds headers such as If-Match to the last request. */
  void recordConditions(Map<String, String> headers) {
    headers.forEach((name, value) -> {
      if (name.toLowerCase(Locale.ROOT).startsWith("if-")) {
        entries.add(entries.removeLast() + prefixedExcerpt(" (", name + ": " + value) + ")");
      }
    });
  }

  void recordCommand(List<String> command) {
    entries.add(prefixedExcerpt("", String.join(" ", command)));
  }

  void recordRedirect(RequestResult.Answer redirect, URI target) {
    redirects.add(redirect);
    lastRedirect = Optional.of(target);
    entries.add("redirected " + redirect.status() + prefixedExcerpt(" to ", target.toString()));
  }

  /** The answers that redirected the last request. */
  public List<RequestResult.Answer> redirects() {
    return List.copyOf(redirects);
  }

  public Optional<RequestResult.Answer> lastAnswer() {
    return lastAnswer;
  }

  void recordAnswer(RequestResult.Answer answer) {
    lastAnswer = Optional.of(answer);
    entries.add(
        "answered "
            + answer.status()
            + prefixedExcerpt(": ", answer.text())
            + prefixedExcerpt("\nstderr: ", answer.errors()));
  }

  private String prefixedExcerpt(String prefix, String text) {
    return text.isBlank() ? "" : prefix + shortened(text, lengthMax).stripTrailing();
  }

  /**
   * Truncates a string. {@link minos.secret.Masker} relies on the appended dots to mask a truncated
   * secret.
   */
  static String shortened(String text, int lengthMax) {
    if (text.length() <= lengthMax) {
      return text;
    }
    // Do not split a surrogate pair.
    int end = Character.isLowSurrogate(text.charAt(lengthMax)) ? lengthMax - 1 : lengthMax;
    return text.substring(0, end) + "... (" + text.length() + " characters)";
  }

  /** Puts the entries of an earlier attempt of the same operation first. */
  public void prepend(ExchangeLog earlier) {
    entries.addAll(0, earlier.entries);
  }

  /** The first entry is the request. */
  public List<String> entries() {
    return List.copyOf(entries);
  }

  public Completion attachTo(Completion completion, List<ServerLocation> servers) {
    Map<String, Object> extra = new HashMap<>(completion.extra());
    extra.put(Op.EXCHANGE, entries());
    lastRedirect
        .flatMap(target -> nodeAt(target, servers))
        .filter(node -> !node.equals(extra.get("node")))
        .ifPresent(node -> extra.put(Op.REDIRECTED_TO, node));
    return new Completion(completion.type(), completion.value(), extra);
  }

  /** Plain processes differ in their ports, and containers in their addresses. */
  private static Optional<String> nodeAt(URI target, List<ServerLocation> servers) {
    List<ServerLocation> withPort =
        servers.stream()
            .filter(it ->
                it.ports().containsValue(target.getPort())
                    || it.relayPorts().containsValue(target.getPort()))
            .toList();
    return withPort.stream()
        .filter(it ->
            withPort.size() == 1
                || Stream.of(it.address(), it.ip(), it.node())
                    .anyMatch(name -> name.equals(target.getHost())))
        .map(ServerLocation::node)
        .findFirst();
  }
}
