package minos.store.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.okhttp.OkHttpServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import minos.cluster.StoreChoices;
import minos.history.Op;
import minos.store.parse.StoreDescriptionParser;
import minos.store.request.ExchangeLog;
import minos.store.request.RequestDescription;
import minos.store.request.RequestResult;
import minos.store.request.RequestSender;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A request over gRPC")
@DisplayNameGeneration(ReplaceUnderscores.class)
class GrpcRequestTest {
  private static final String PROTO =
      """
      syntax = "proto3";
      package kv.v1;
      import "google/protobuf/timestamp.proto";
      import "gogoproto/gogo.proto";
      option (gogoproto.marshaler_all) = true;
      service KV {
        rpc Echo(Pair) returns (Pair);
        rpc Watch(Pair) returns (stream Pair);
      }
      message Pair {
        enum Level { ONE = 0; ALL = 1; }
        bytes key = 1;
        uint64 value = 2;
        bool not_leader = 3;
        optional int32 ttl = 4;
        map<string, Level> levels = 5;
        oneof end { google.protobuf.Timestamp at = 6; }
      }
      """;

  private static final Op WRITE = new Op(0, 0, 0, Op.Type.INVOKE, "write", "k", 1L, Map.of());

  @TempDir private Path folder = Path.of(".");
  private final AtomicInteger calls = new AtomicInteger();
  private Server server;

  @BeforeEach
  void start() throws IOException {
    Files.writeString(folder.resolve("kv.proto"), PROTO);
    server =
        OkHttpServerBuilder.forPort(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                InsecureServerCredentials.create())
            .addService(service("kv.v1.KV", List.of("Echo", "Watch"), it -> it))
            .addService(
                service(
                    "grpc.reflection.v1alpha.ServerReflection",
                    List.of("ServerReflectionInfo"),
                    any ->
                        field(4, field(1, ProtoFileParser.parse("kv.proto", PROTO).toByteArray()))))
            .build()
            .start();
  }

  @AfterEach
  void stop() {
    server.shutdownNow();
  }

  private static byte[] field(int number, byte[] content) {
    return UnknownFieldSet.newBuilder()
        .mergeLengthDelimitedField(number, ByteString.copyFrom(content))
        .build()
        .toByteArray();
  }

  /** The header {@code then} tells it how to end a call. */
  private ServerServiceDefinition service(
      String name, List<String> methods, UnaryOperator<byte[]> answer) {
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(name);
    for (String method : methods) {
      service.addMethod(
          MethodDescriptor.newBuilder(GrpcConnection.RAW_MARSHALLER, GrpcConnection.RAW_MARSHALLER)
              .setFullMethodName(name + "/" + method)
              .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
              .build(),
          (call, headers) -> {
            call.request(1);
            return new ServerCall.Listener<>() {
              @Override
              public void onMessage(byte[] message) {
                calls.incrementAndGet();
                end(
                    call,
                    answer.apply(message),
                    String.valueOf(
                        headers.get(Metadata.Key.of("then", Metadata.ASCII_STRING_MARSHALLER))));
              }
            };
          });
    }
    return service.build();
  }

  private void end(ServerCall<byte[], byte[]> call, byte[] answer, String how) {
    if (how.equals("cut")) {
      server.shutdownNow();
      return;
    }
    if (List.of("OK", "go-on", "ABORTED").contains(how)) {
      call.sendHeaders(new Metadata());
      call.sendMessage(answer);
    }
    if (!how.equals("go-on")) {
      call.close(Status.Code.valueOf(how).toStatus(), new Metadata());
    }
  }

  private RequestDescription parse(String proto, String method, String keys) {
    String text =
        """
        command: server {client}
        ports: [client]
        %s
        read: {command: "true"}
        write: {grpc: "127.0.0.1:%d/kv.v1.KV/%s", %s}
        """
            .formatted(proto, server.getPort(), method, keys);
    return StoreDescriptionParser.read("s.yaml", text, folder, StoreChoices.NONE)
        .clients()
        .requestFor(WRITE);
  }

  private RequestResult send(RequestDescription call) {
    try (RequestSender sender = new RequestSender(folder, Optional.empty())) {
      return sender.sendAndCheckCompleteness(
          call,
          Map.of("key", "k", "value", "18446744073709551615"),
          Duration.ofSeconds(30),
          new ExchangeLog(0));
    }
  }

  private Op.Type outcome(RequestDescription call) {
    return call.completion(WRITE, send(call), "n1").type();
  }

  @ParameterizedTest
  @CsvSource({"proto: kv.proto, Echo, OK", "proto: ., Watch, OK", "'', Echo, OK"})
  void has_its_messages_in_JSON_with_default_values(String proto, String method, String then) {
    String body =
        """
        {"key": "{key|base64}", "value": "{value}", "ttl": 0, "levels": {"a": 1}, "at": "2027-01-01T00:00:00Z"}\
        """;

    assertEquals(
        """
        answered 0: {"key":"aw==","value":"18446744073709551615","notLeader":false,"ttl":0,"levels":{"a":"ALL"},"at":"2027-01-01T00:00:00Z"}\
        """,
        send(parse(proto, method, "headers: 'then: %s', body: '%s'".formatted(then, body)))
            .describe());
  }

  @ParameterizedTest
  @CsvSource({
    "OK, ABORTED, OK",
    "OK, {has: 'notLeader.:true'}, FAIL",
    "UNAVAILABLE, ABORTED, INFO",
    "UNAVAILABLE, UNAVAILABLE, FAIL",
    "cut, '[UNAVAILABLE, CANCELLED, INTERNAL, UNKNOWN]', INFO"
  })
  void is_sent_once_and_fails_only_if_the_server_says_so(
      String then, String fail, Op.Type expected) {
    assertEquals(
        expected,
        outcome(
            parse(
                "proto: .",
                "Echo",
                "headers: 'then: %s', fail: %s, body: '{\"not_leader\": true}'"
                    .formatted(then, fail))));
    assertEquals(1, calls.get());
  }

  @Test
  void takes_the_first_message_of_a_stream_but_waits_for_the_status_of_a_change()
      throws IOException {
    GrpcClient.Call read =
        new GrpcClient.Call(
            "127.0.0.1:" + server.getPort(),
            "kv.v1.KV/Watch",
            Optional.empty(),
            Map.of("then", "go-on"),
            "{\"value\": 7}",
            false);
    try (GrpcClient client = new GrpcClient(Optional.empty())) {
      assertTrue(client.send(read, Duration.ofSeconds(30)).json().contains("\"7\""));
    }
    assertEquals(Op.Type.INFO, outcome(parse("proto: .", "Watch", "headers: 'then: ABORTED'")));
  }

  @Test
  void fails_if_nothing_was_sent() throws InterruptedException {
    RequestDescription whole = parse("proto: .", "Echo", "");
    assertEquals(Op.Type.FAIL, outcome(parse("proto: .", "Echo", "body: '{\"kye\": 1}'")));
    server.shutdownNow().awaitTermination();

    assertEquals(Op.Type.FAIL, outcome(whole));
    assertEquals(0, calls.get());
  }

  @Test
  void finds_an_import_that_is_named_from_the_root_of_a_module() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("api")).resolve("types.proto"),
        "edition = \"2023\"; package api; message Flag { bool on = 1; }");
    Files.writeString(
        folder.resolve("kv.proto"),
        PROTO
            .replace("gogoproto/gogo", "example.org/kv/api/types")
            .replace("Echo(Pair) returns (Pair)", "Echo(api.Flag) returns (.api.Flag)"));

    assertEquals(
        "answered 0: {\"on\":false}",
        send(parse("proto: kv.proto", "Echo", "headers: 'then: OK', body: '{\"on\": false}'"))
            .describe());
  }

  @ParameterizedTest
  @CsvSource({
    "rpc Echo, rpc Echoo, '', did you mean 'kv.v1.KV/Echoo'",
    "bytes key, gogo.Key key, '', the folder that has gogoproto/gogo.proto",
    "key = 1;, key 1;, '', kv.proto:12",
    "kv, kv, absent: NOTFOUND, did you mean 'NOT_FOUND'"
  })
  void with_a_mistake_is_refused_with_its_line(
      String right, String wrong, String keys, String message) throws IOException {
    Files.writeString(folder.resolve("kv.proto"), PROTO.replace(right, wrong));

    String refusal =
        assertThrows(MalformedYamlException.class, () -> parse("proto: .", "Echo", keys))
            .toString();
    assertTrue(refusal.contains("s.yaml:5: ") && refusal.contains(message), refusal);
  }
}
