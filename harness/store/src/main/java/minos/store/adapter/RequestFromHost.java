package minos.store.adapter;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import minos.cluster.FaultNotInjected;
import minos.host.Host;
import minos.host.cluster.ServerLocation;
import minos.host.net.HostHttp;
import minos.store.request.Placeholders;
import minos.store.request.RequestResult;
import minos.store.request.RequestTemplate;

/** Sends an HTTP request to a server from its own host. */
record RequestFromHost(Host host, RequestTemplate.Http request) {
  private static final Duration PATIENCE = Duration.ofMillis(400);

  /**
   * @param server under the name and ports that it has for other servers
   */
  RequestResult ask(ServerLocation server) {
    Map<String, String> values = Placeholders.values(server);
    URI uri = URI.create(request.url().fill(values));
    String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
    String body = request.body().map(text -> text.fill(values)).orElse("");
    try {
      HostHttp.Response answer =
          new HostHttp(host, uri.getPort())
              .ask(
                  request.method(),
                  uri.getRawPath() + query,
                  request.headersWith(body),
                  body,
                  PATIENCE);
      return new RequestResult.Answer(answer.status(), answer.body(), "");
    } catch (FaultNotInjected e) {
      return new RequestResult.NoAnswer(String.valueOf(e.getMessage()));
    }
  }
}
