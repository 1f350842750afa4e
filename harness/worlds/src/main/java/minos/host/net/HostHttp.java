package minos.host.net;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cluster.FaultNotInjected;
import minos.host.Host;
import minos.local.CommandResult;

/** Sends HTTP requests to a server from the server's own host, so that no partition blocks them. */
public record HostHttp(Host host, int port) {
  /** Matches the status line (group 1 is the code), headers, a blank line, and body (group 2). */
  private static final Pattern RESPONSE =
      Pattern.compile("HTTP/1\\.[01] (\\d{3})[^\\n]*\\n.*?\\r?\\n\\r?\\n(.*)", Pattern.DOTALL);

  /** The status and the body of a response. */
  public record Response(int status, String body) {
    /** Parses a whole response, including its headers. */
    static Response parse(String text) throws FaultNotInjected {
      Matcher matcher = RESPONSE.matcher(text);
      if (!matcher.matches()) {
        throw new FaultNotInjected("no HTTP response on the host of the node: " + text.strip());
      }
      return new Response(Integer.parseInt(matcher.group(1)), matcher.group(2));
    }
  }

  /**
   * Sends a request and waits for the response.
   *
   * @param path the path, including the query
   * @param headers headers in addition to Host and Content-Length
   * @throws FaultNotInjected if the server does not answer in time
   */
  public Response send(
      String method, String path, Map<String, String> headers, String body, Duration timeout)
      throws FaultNotInjected {
    StringBuilder request = new StringBuilder(method + " " + path + " HTTP/1.0\r\n");
    Map<String, String> allHeaders = new TreeMap<>(headers);
    allHeaders.putIfAbsent("Host", host.name());
    allHeaders.put("Content-Length", String.valueOf(body.getBytes(StandardCharsets.UTF_8).length));
    allHeaders.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
    request.append("\r\n").append(body);
    CommandResult result = host.run(script(port, request.toString(), timeout));
    if (!result.succeeded()) {
      throw new FaultNotInjected(host.name() + ": " + result.failureMessage());
    }
    return Response.parse(result.output());
  }

  /** The bash script that sends a request to localhost and prints the response. */
  static String script(int port, String request, Duration timeout) {
    String escapedRequest = request.replace("'", "'\\''");
    return String.format(
        Locale.ROOT,
        "exec 3<>/dev/tcp/127.0.0.1/%d && printf '%%s' '%s' >&3 && timeout %.1f cat <&3\n",
        port,
        escapedRequest,
        timeout.toMillis() / 1e3);
  }
}
