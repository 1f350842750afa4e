package minos.store;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Registers in the protocols of Redis and etcd, and in HTTP below {@code /framed} and, without a
 * Content-Length, below {@code /unframed}. It executes only requests that have arrived whole.
 */
final class ScriptedRegisterServer implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final ServerSocket listener = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());
  private final Map<String, String> values = new ConcurrentHashMap<>();

  ScriptedRegisterServer() throws IOException {
    Thread.ofVirtual().start(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    try {
      while (!listener.isClosed()) {
        Socket client = listener.accept();
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException e) {
      // It was closed.
    }
  }

  private void serve(Socket client) {
    try (client) {
      InputStream in = new BufferedInputStream(client.getInputStream());
      String first;
      do {
        first = line(in);
        String answer = first.startsWith("*") ? redis(first, in) : http(first, in);
        client.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
      } while (!first.contains("/unframed"));
    } catch (IOException e) {
      // The client has left.
    }
  }

  private String redis(String first, InputStream in) throws IOException {
    List<String> words = new ArrayList<>();
    for (int count = Integer.parseInt(first.substring(1)); count > 0; count--) {
      String unusedLength = line(in);
      words.add(line(in));
    }
    if (words.getFirst().equals("SET")) {
      values.put(words.get(1), words.get(2));
      return "+OK\r\n";
    }
    if (words.getFirst().equals("ROLE")) {
      return "*1\r\n$6\r\nmaster\r\n";
    }
    String value = values.get(words.get(1));
    return value == null ? "$-1\r\n" : "$" + value.length() + "\r\n" + value + "\r\n";
  }

  private String http(String first, InputStream in) throws IOException {
    int length = 0;
    for (String header = line(in); !header.isEmpty(); header = line(in)) {
      length =
          header.startsWith("Content-Length: ") ? Integer.parseInt(header.substring(16)) : length;
    }
    byte[] body = in.readNBytes(length);
    if (body.length < length) {
      throw new EOFException();
    }
    String path = first.split(" ", -1)[1];
    if (first.startsWith("PUT")) {
      values.put(path, new String(body, StandardCharsets.UTF_8));
    }
    String text =
        path.startsWith("/v3") ? etcd(JSON.readTree(body)) : values.getOrDefault(path, "");
    String frame =
        path.startsWith("/unframed") ? "Connection: close" : "Content-Length: " + text.length();
    return "HTTP/1.1 200 OK\r\n" + frame + "\r\n\r\n" + text;
  }

  private String etcd(JsonNode request) {
    String key = request.path("key").asString();
    if (request.has("value")) {
      values.put(key, request.path("value").asString());
    }
    return values.containsKey(key) ? "{\"kvs\":[{\"value\":\"" + values.get(key) + "\"}]}" : "{}";
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
