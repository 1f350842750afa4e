package example;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Stands for the Java driver of your store: it has a timeout, and repeats no write. */
final class EtcdDriver implements AutoCloseable {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String server;

  EtcdDriver(String server) {
    this.server = server;
  }

  String get(String key) throws Exception {
    var response = send("GET", key + "?quorum=true");
    return response.statusCode() == 404
        ? null
        : response.body().split("\"value\":\"|\",\"modifiedIndex")[1];
  }

  void put(String key, String value) throws Exception {
    send("PUT", key + "?value=" + value);
  }

  boolean replace(String key, String expected, String next) throws Exception {
    return send("PUT", key + "?prevValue=" + expected + "&value=" + next).statusCode() == 200;
  }

  private HttpResponse<String> send(String method, String path) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + server + "/v2/keys/" + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(Duration.ofSeconds(2))
            .build();
    var response = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() >= 500) {
      throw new IOException(response.body());
    }
    return response;
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
