package minos.store.grpc;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.WrappersProto;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Links descriptors with their imports. A missing import matters only if one of its types is used.
 */
final class ProtoLinker {
  private static final Map<String, FileDescriptor> WELL_KNOWN =
      Stream.of(
              AnyProto.getDescriptor(),
              ApiProto.getDescriptor(),
              DescriptorProtos.getDescriptor(),
              DurationProto.getDescriptor(),
              EmptyProto.getDescriptor(),
              FieldMaskProto.getDescriptor(),
              SourceContextProto.getDescriptor(),
              StructProto.getDescriptor(),
              TimestampProto.getDescriptor(),
              TypeProto.getDescriptor(),
              WrappersProto.getDescriptor())
          .collect(Collectors.toMap(FileDescriptor::getName, it -> it));

  private final ImportResolver imports;
  private final Map<String, FileDescriptor> linked = new HashMap<>(WELL_KNOWN);
  private final Set<String> visitedFiles = new HashSet<>();

  /** Resolves an import to its file. */
  interface ImportResolver {
    Optional<FileDescriptorProto> find(String name, FileDescriptorProto importer);
  }

  ProtoLinker(ImportResolver imports) {
    this.imports = imports;
  }

  /**
   * Links a file with its imports, recursively.
   *
   * @throws IllegalArgumentException with a one-line message if a type is unknown
   */
  FileDescriptor link(FileDescriptorProto file) {
    FileDescriptor cached = linked.get(file.getName());
    if (cached != null) {
      return cached;
    }
    if (!visitedFiles.add(file.getName())) {
      throw new IllegalArgumentException(
          file.getName() + " imports itself; remove one import of the cycle");
    }
    Set<FileDescriptor> dependencies = new LinkedHashSet<>();
    List<String> missingImports = new ArrayList<>();
    for (String name : file.getDependencyList()) {
      Optional.ofNullable(WELL_KNOWN.get(name))
          .or(() -> imports.find(name, file).map(this::link))
          .ifPresentOrElse(dependencies::add, () -> missingImports.add(name));
    }
    // Treat all imports as public, so that real public imports need no special handling.
    FileDescriptorProto.Builder proto =
        file.toBuilder()
            .clearDependency()
            .clearPublicDependency()
            .clearWeakDependency()
            .clearExtension();
    for (FileDescriptor dependency : dependencies) {
      int index = proto.getDependencyCount();
      proto.addPublicDependency(index).addDependency(dependency.getName());
    }
    try {
      FileDescriptor descriptor =
          FileDescriptor.buildFrom(proto.build(), dependencies.toArray(FileDescriptor[]::new));
      linked.put(file.getName(), descriptor);
      return descriptor;
    } catch (DescriptorValidationException e) {
      String hint =
          missingImports.isEmpty()
              ? ""
              : " Add the folder that has " + String.join(" or ", missingImports) + " to 'proto'";
      throw new IllegalArgumentException(file.getName() + ": " + e.getMessage() + hint, e);
    }
  }

  /** All message types linked so far, for resolving {@code Any} fields. */
  TypeRegistry types() {
    TypeRegistry.Builder all = TypeRegistry.newBuilder();
    linked.values().forEach(file -> all.add(file.getMessageTypes()));
    return all.build();
  }
}
