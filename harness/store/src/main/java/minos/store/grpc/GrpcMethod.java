package minos.store.grpc;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import java.util.List;

/** A gRPC method. Converts its messages between JSON and protobuf. */
public final class GrpcMethod {
  private final Descriptors.MethodDescriptor method;
  private final JsonFormat.Parser parser;
  private final JsonFormat.Printer printer;

  private GrpcMethod(Descriptors.MethodDescriptor method, TypeRegistry types) {
    this.method = method;
    this.parser = JsonFormat.parser().usingTypeRegistry(types);
    this.printer =
        JsonFormat.printer()
            .usingTypeRegistry(types)
            .alwaysPrintFieldsWithNoPresence()
            .omittingInsignificantWhitespace();
  }

  /**
   * Resolves the types of a {@code .proto} file and looks up one of its methods.
   *
   * @param name a name that {@link #namesIn} returns for the file
   */
  static GrpcMethod of(String name, FileDescriptorProto file, ProtoLinker linker) {
    Descriptors.MethodDescriptor method =
        linker.link(file).getServices().stream()
            .flatMap(it -> it.getMethods().stream())
            .filter(it -> it.getFullName().equals(name.replace('/', '.')))
            .findFirst()
            .orElseThrow();
    return new GrpcMethod(method, linker.types());
  }

  static List<String> namesIn(FileDescriptorProto file) {
    String prefix = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
    return file.getServiceList().stream()
        .flatMap(service ->
            service.getMethodList().stream()
                .map(it -> prefix + service.getName() + "/" + it.getName()))
        .toList();
  }

  boolean returnsStream() {
    return method.isServerStreaming();
  }

  /**
   * Converts a request from JSON to protobuf.
   *
   * @throws IllegalArgumentException if the JSON does not match the method's request type
   */
  byte[] encode(String json) {
    DynamicMessage.Builder request = DynamicMessage.newBuilder(method.getInputType());
    try {
      parser.merge(json, request);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(
          "'body' is not a valid %s: %s; a field of bytes needs {key|base64} or {value|base64}"
              .formatted(method.getInputType().getName(), e.getMessage()),
          e);
    }
    return request.buildPartial().toByteArray();
  }

  String decode(byte[] response) throws InvalidProtocolBufferException {
    return printer.print(DynamicMessage.parseFrom(method.getOutputType(), response));
  }
}
