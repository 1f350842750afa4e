package minos.store.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
   * @throws IllegalArgumentException with a one-line message if the server does not know the method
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
    for (FileDescriptorProto file = pendingFiles.poll(); file != null; file = pendingFiles.poll()) {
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
