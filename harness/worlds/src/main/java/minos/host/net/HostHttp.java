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

/** Sends HTTP requests to a server from its own host, which no partition keeps from it. */
public record HostHttp(Host host, int port) {
  private static final Pattern ANSWER =
      Pattern.compile("HTTP/1\\.[01] (\\d{3})[^\\n]*\\n.*?\\r?\\n\\r?\\n(.*)", Pattern.DOTALL);

  /** The status and the body of a response. */
  public record Response(int status, String body) {
    /**
     * @param text the whole response, with its headers
     */
    static Response read(String text) throws FaultNotInjected {
      Matcher answer = ANSWER.matcher(text);
      if (!answer.matches()) {
        throw new FaultNotInjected("no HTTP response on the host of the node: " + text.strip());
      }
      return new Response(Integer.parseInt(answer.group(1)), answer.group(2));
    }
  }

  /**
   * @param path with the query
   * @param headers besides those that every request has
   * @throws FaultNotInjected if the server does not answer in time
   */
  public Response ask(
      String method, String path, Map<String, String> headers, String body, Duration patience)
      throws FaultNotInjected {
    StringBuilder request = new StringBuilder(method + " " + path + " HTTP/1.0\r\n");
    Map<String, String> all = new TreeMap<>(headers);
    all.putIfAbsent("Host", host.name());
    all.put("Content-Length", String.valueOf(body.getBytes(StandardCharsets.UTF_8).length));
    all.forEach((name, value) -> request.append(name + ": " + value + "\r\n"));
    request.append("\r\n").append(body);
    CommandResult result = host.run(script(port, request.toString(), patience));
    if (!result.succeeded()) {
      throw new FaultNotInjected(host.name() + ": " + result.failure());
    }
    return Response.read(result.output());
  }

  /** The bash script that sends a request to this machine and prints the response. */
  static String script(int port, String request, Duration patience) {
    return String.format(
        Locale.ROOT,
        "exec 3<>/dev/tcp/127.0.0.1/%d && printf '%%s' '%s' >&3 && timeout %.1f cat <&3\n",
        port,
        request.replace("'", "'\\''"),
        patience.toMillis() / 1e3);
  }
}
