package minos.store.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Status;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import minos.cluster.UnreadableAnswerException;
import minos.store.http.TlsSettings;

/** Calls methods with messages in JSON, each exactly once. Its methods block; thread-safe. */
public final class GrpcClient implements AutoCloseable {
  private final Optional<TlsSettings> tls;
  private final Map<String, GrpcConnection> connections = new ConcurrentHashMap<>();
  private final Map<String, GrpcMethod> reflected = new ConcurrentHashMap<>();

  /**
   * @param definition empty to ask the server's reflection
   * @param changes whether it may change something; then even a stream must end with {@code OK}
   */
  public record Call(
      String server,
      String method,
      Optional<GrpcMethod> definition,
      Map<String, String> headers,
      String body,
      boolean changes) {}

  /**
   * @param json empty after an error, and for a stream without a message
   * @param error the name of the status with the server's message; empty for {@code OK}
   */
  public record Response(int status, String json, String error) {}

  public GrpcClient(Optional<TlsSettings> tls) {
    this.tls = tls;
  }

  /** The names of all statuses; the index of each is its number. */
  public static List<String> statuses() {
    return Stream.of(Status.Code.values()).map(Enum::name).toList();
  }

  /**
   * @throws ConnectException if the call was not sent
   * @throws SocketTimeoutException if the answer did not arrive in time
   * @throws UnreadableAnswerException if it is too large, or not the message that was expected
   */
  public Response send(Call call, Duration patience) throws IOException {
    GrpcConnection connection =
        connections.computeIfAbsent(call.server(), it -> new GrpcConnection(it, tls));
    try {
      return send(call, connection, patience);
    } catch (IOException e) {
      // After a fault, the old connection would wait for the backoff of gRPC or of TCP.
      connections.remove(call.server(), connection);
      connection.retire();
      throw e;
    }
  }

  private Response send(Call call, GrpcConnection connection, Duration patience)
      throws IOException {
    if (!connection.connect(patience)) {
      throw new ConnectException(
          "no gRPC connection to %s, %s"
              .formatted(
                  call.server(),
                  tls.isPresent() ? "with the certificates in 'tls'" : "without TLS"));
    }
    GrpcMethod method;
    byte[] request;
    try {
      method = definition(call, connection, patience);
      request = method.encode(call.body());
    } catch (IOException | IllegalArgumentException e) {
      throw new ConnectException(
          "not sent: "
              + Objects.requireNonNullElse(
                  e.getMessage(), "the server's reflection did not answer"));
    }
    return response(
        method,
        connection.call(
            call.method(),
            call.changes() || !method.returnsStream(),
            GrpcConnection.metadata(call.headers()),
            request,
            patience));
  }

  private GrpcMethod definition(Call call, GrpcConnection connection, Duration patience)
      throws IOException {
    GrpcMethod method = call.definition().orElse(reflected.get(call.method()));
    if (method == null) {
      method = new ServerReflection(connection, call.headers(), patience).method(call.method());
      reflected.put(call.method(), method);
    }
    return method;
  }

  private static Response response(GrpcMethod method, GrpcConnection.Reply reply)
      throws IOException {
    Status status = reply.status();
    if (!status.isOk()) {
      return new Response(
          status.getCode().value(),
          "",
          status.getCode()
              + (status.getDescription() == null ? "" : ": " + status.getDescription()));
    }
    if (reply.message().isEmpty() && !method.returnsStream()) {
      throw new IOException("the server sent OK without a message");
    }
    try {
      return new Response(
          0,
          reply.message().isEmpty() ? "" : method.decode(reply.message().get().toByteArray()),
          "");
    } catch (InvalidProtocolBufferException e) {
      throw new UnreadableAnswerException(
          "the answer does not fit its .proto file: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    connections.values().forEach(GrpcConnection::close);
  }
}
