package minos.store.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.Status;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.UnreadableAnswerException;
import minos.store.http.TlsSettings;

/**
 * Calls gRPC methods with messages given as JSON, and never retries. Its methods block;
 * thread-safe.
 */
public final class GrpcClient implements AutoCloseable {
  private final Optional<TlsSettings> tls;
  private final Map<String, GrpcConnection> connections = new ConcurrentHashMap<>();
  private final Map<String, GrpcMethod> reflectedMethods = new ConcurrentHashMap<>();

  /**
   * A gRPC call to send.
   *
   * @param methodDefinition the method's definition; empty to look it up by server reflection
   * @param mayChangeState if true, even a streaming call waits for the final status
   */
  public record Call(
      String server,
      String method,
      Optional<GrpcMethod> methodDefinition,
      Map<String, String> headers,
      String body,
      boolean mayChangeState) {}

  /**
   * The result of a call.
   *
   * @param json the message; empty after an error, and for a stream without a message
   * @param error the name of the status with the server's message; empty for {@code OK}
   */
  public record Response(int status, String json, String error) {}

  public GrpcClient(Optional<TlsSettings> tls) {
    this.tls = tls;
  }

  /** The names of all statuses; the index of each is its number. */
  public static List<String> statusNames() {
    return Stream.of(Status.Code.values()).map(Enum::name).toList();
  }

  /**
   * Sends a call and waits for its response.
   *
   * @throws ConnectException if the call was not sent
   * @throws SocketTimeoutException if the answer did not arrive in time
   * @throws UnreadableAnswerException if the answer is too large, or not the expected message
   */
  public Response send(Call call, Duration timeout) throws IOException {
    GrpcConnection connection =
        connections.computeIfAbsent(call.server(), it -> new GrpcConnection(it, tls));
    try {
      return send(call, connection, timeout);
    } catch (IOException e) {
      // Discard the connection: after a fault, it would be stuck in gRPC or TCP backoff.
      connections.remove(call.server(), connection);
      connection.shutDownGracefully();
      throw e;
    }
  }

  private Response send(Call call, GrpcConnection connection, Duration timeout) throws IOException {
    if (!connection.tryConnect(timeout)) {
      throw new ConnectException(
          "no gRPC connection to %s, %s"
              .formatted(
                  call.server(),
                  tls.isPresent() ? "with the certificates in 'tls'" : "without TLS"));
    }
    GrpcMethod method;
    byte[] request;
    try {
      method = resolveMethod(call, connection, timeout);
      request = method.encode(call.body());
    } catch (IOException | IllegalArgumentException e) {
      throw new ConnectException(
          "not sent: "
              + Objects.requireNonNullElse(
                  e.getMessage(), "the server's reflection did not answer"));
    }
    boolean awaitsStatus = call.mayChangeState() || !method.returnsStream();
    return response(
        method,
        connection.call(
            call.method(),
            awaitsStatus,
            GrpcConnection.metadata(call.headers()),
            request,
            timeout));
  }

  private GrpcMethod resolveMethod(Call call, GrpcConnection connection, Duration timeout)
      throws IOException {
    GrpcMethod method = call.methodDefinition().orElse(reflectedMethods.get(call.method()));
    if (method == null) {
      method = new ServerReflection(connection, call.headers(), timeout).fetchMethod(call.method());
      reflectedMethods.put(call.method(), method);
    }
    return method;
  }

  private static Response response(GrpcMethod method, GrpcConnection.Reply reply)
      throws IOException {
    Status status = reply.status();
    if (!status.isOk()) {
      String error =
          status.getCode()
              + (status.getDescription() == null ? "" : ": " + status.getDescription());
      return new Response(status.getCode().value(), /* json= */ "", error);
    }
    if (reply.message().isEmpty() && !method.returnsStream()) {
      throw new IOException("the server sent OK without a message");
    }
    try {
      String json =
          reply.message().isEmpty() ? "" : method.decode(reply.message().get().toByteArray());
      return new Response(Status.Code.OK.value(), json, /* error= */ "");
    } catch (InvalidProtocolBufferException e) {
      throw new UnreadableAnswerException(
          "the answer does not fit its .proto file: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    connections.values().forEach(GrpcConnection::close);
  }

  /**
   * Fetches a method's definition by gRPC server reflection. Hand-encodes the four fields it needs,
   * to avoid depending on grpc-services.
   */
  record ServerReflection(GrpcConnection server, Map<String, String> headers, Duration timeout) {
    private static final List<String> REFLECTION_API_VERSIONS = List.of("v1", "v1alpha");
    // Field numbers in gRPC's reflection.proto.
    private static final int FILE_BY_FILENAME = 3;
    private static final int FILE_CONTAINING_SYMBOL = 4;
    private static final int FILE_DESCRIPTOR_RESPONSE = 4;
    private static final int FILE_DESCRIPTOR_PROTO = 1;

    /**
     * Fetches the definition of a method, with its imports.
     *
     * @throws IllegalArgumentException with a one-line message if the server does not know the
     *     method
     */
    GrpcMethod fetchMethod(String name) throws IOException {
      Map<String, FileDescriptorProto> files = new LinkedHashMap<>();
      String serviceName = name.substring(0, name.indexOf('/'));
      Deque<FileDescriptorProto> pendingFiles =
          new ArrayDeque<>(fetchFiles(FILE_CONTAINING_SYMBOL, serviceName));
      Set<String> requestedNames =
          pendingFiles.stream()
              .map(FileDescriptorProto::getName)
              .collect(Collectors.toCollection(HashSet::new));
      // Some servers send the imports only on request.
      for (FileDescriptorProto file = pendingFiles.poll();
          file != null;
          file = pendingFiles.poll()) {
        files.put(file.getName(), file);
        for (String imported : file.getDependencyList()) {
          if (requestedNames.add(imported)) {
            pendingFiles.addAll(fetchFiles(FILE_BY_FILENAME, imported));
          }
        }
      }
      FileDescriptorProto serviceFile =
          files.values().stream()
              .filter(it -> GrpcMethod.namesIn(it).contains(name))
              .findFirst()
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "the server has no method " + name + "; write it as package.Service/Method"));
      return GrpcMethod.of(
          name,
          serviceFile,
          new ProtoLinker((imported, importer) -> Optional.ofNullable(files.get(imported))));
    }

    private List<FileDescriptorProto> fetchFiles(int requestField, String name) throws IOException {
      byte[] request =
          UnknownFieldSet.newBuilder()
              .mergeLengthDelimitedField(requestField, ByteString.copyFromUtf8(name))
              .build()
              .toByteArray();
      for (String version : REFLECTION_API_VERSIONS) {
        GrpcConnection.Reply reply =
            server.call(
                "grpc.reflection." + version + ".ServerReflection/ServerReflectionInfo",
                /* awaitsStatus= */ false,
                GrpcConnection.metadata(headers),
                request,
                timeout);
        if (reply.message().isPresent()) {
          return parseFiles(reply.message().get());
        }
        if (reply.status().getCode() != Status.Code.UNIMPLEMENTED) {
          throw new IOException("its reflection answered " + reply.status().getCode());
        }
      }
      throw new IllegalArgumentException(
          "the server has no reflection; name its .proto files in 'proto'");
    }

    private static List<FileDescriptorProto> parseFiles(ByteString response) throws IOException {
      List<FileDescriptorProto> files = new ArrayList<>();
      for (ByteString descriptors : fieldValues(response, FILE_DESCRIPTOR_RESPONSE)) {
        for (ByteString file : fieldValues(descriptors, FILE_DESCRIPTOR_PROTO)) {
          files.add(FileDescriptorProto.parseFrom(file));
        }
      }
      return files;
    }

    private static List<ByteString> fieldValues(ByteString message, int number) throws IOException {
      return UnknownFieldSet.parseFrom(message).getField(number).getLengthDelimitedList();
    }
  }
}
