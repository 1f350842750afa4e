package minos.store.request;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.store.grpc.GrpcMethod;

/** A request with placeholders for the server, the key and the value. */
public sealed interface RequestTemplate {
  /** Matches an unquoted {@code {value}} as a JSON value, as in {@code [{value}]}. */
  Pattern VALUE_IN_JSON = Pattern.compile("[:,\\[]\\s*\\{value}\\s*[,}\\]]");

  /** The placeholders that are filled in headers. Other braces there are sent as they are. */
  List<String> HEADER_PLACEHOLDERS =
      List.of(Placeholders.REQUEST_ID, ValueVersions.KEY, "key", "value", "old", "new");

  /** The part that says where the request goes: a URL, a gRPC server, or a command line. */
  List<TextTemplate> destination();

  /** Whether the request has an id by which the store deduplicates retries. */
  default boolean isRetryable() {
    return hasPlaceholder(Placeholders.REQUEST_ID);
  }

  default boolean hasPlaceholder(String placeholder) {
    // Each compare-and-set asks, so the cheap test comes first.
    return templates().stream()
        .anyMatch(it -> it.text().contains(placeholder) && it.placeholders().contains(placeholder));
  }

  /**
   * Whether the destination or body contains this placeholder. Headers do not count, since a store
   * may ignore them.
   */
  default boolean sendsArgument(String argument) {
    return Stream.concat(destination().stream(), body().stream())
        .anyMatch(text -> text.placeholders().contains(argument));
  }

  /**
   * Whether {@code {value}} stands unquoted in JSON, as in <code>{"v": {value}}</code>, so that a
   * string needs quotation marks there.
   */
  default boolean hasValueInJson() {
    return templates().stream().anyMatch(text -> VALUE_IN_JSON.matcher(text.text()).find());
  }

  default Optional<TextTemplate> body() {
    return Optional.empty();
  }

  /** The request headers, by name. */
  default Map<String, String> headers() {
    return Map.of();
  }

  /** All parts of the request that may contain placeholders. */
  default List<TextTemplate> templates() {
    return Stream.of(
            destination().stream(),
            body().stream(),
            headers().values().stream().map(TextTemplate::new))
        .flatMap(templates -> templates)
        .toList();
  }

  /** The default test for success, used if the description has no {@code ok} patterns. */
  default boolean isSuccess(int status) {
    return status == 0; // A command's exit code, or gRPC's OK.
  }

  /** A request over HTTP/1.1. */
  record Http(
      String method, TextTemplate url, Optional<TextTemplate> body, Map<String, String> headers)
      implements RequestTemplate {
    @Override
    public List<TextTemplate> destination() {
      return List.of(url);
    }

    @Override
    public boolean isSuccess(int status) {
      return status / 100 == 2;
    }

    /**
     * Returns the headers. Adds a JSON content type if the body looks like JSON, since many servers
     * need it.
     */
    public Map<String, String> headersForBody(String text) {
      Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      if (text.startsWith("{") || text.startsWith("[")) {
        all.put("Content-Type", "application/json");
      }
      all.putAll(headers);
      return all;
    }
  }

  /**
   * A gRPC call.
   *
   * @param server the server's address and port
   * @param definition the method's definition; empty to look it up by server reflection
   */
  record Grpc(
      TextTemplate server,
      String method,
      Optional<GrpcMethod> definition,
      Optional<TextTemplate> body,
      Map<String, String> headers,
      boolean mayChangeState)
      implements RequestTemplate {
    @Override
    public List<TextTemplate> destination() {
      return List.of(server);
    }
  }

  /** A request that runs the store's command-line client. */
  record Command(List<TextTemplate> argv) implements RequestTemplate {
    @Override
    public List<TextTemplate> destination() {
      return argv;
    }
  }
}
