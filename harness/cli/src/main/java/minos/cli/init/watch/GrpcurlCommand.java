package minos.cli.init.watch;

import static minos.cli.init.project.DescriptionText.quoted;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cli.init.project.DescriptionText;
import minos.store.grpc.GrpcClient;
import minos.store.grpc.GrpcMethod;
import minos.store.grpc.ProtoFiles;
import minos.store.request.RequestTemplate;
import minos.store.request.TextTemplate;

/**
 * A local gRPC call, parsed from a grpcurl command.
 *
 * @param protoFiles proto files and import folders, relative to the project; empty if the server
 *     supports reflection
 * @param definition the method as the proto files define it; empty without them
 */
record GrpcurlCommand(
    int port,
    String method,
    List<String> protoFiles,
    Optional<GrpcMethod> definition,
    List<String> headers,
    String body)
    implements ExampleRequest {
  /** Matches {@code localhost:50051 kv.KV/Get}. */
  private static final Pattern CALL =
      Pattern.compile(
          LOCAL_HOST_REGEX + "?:(?<port>\\d{1,5}) (?<service>[\\w.]+)[./](?<method>\\w+)");

  /** The option name under which the positional arguments are collected. */
  private static final String POSITIONAL = "";

  /**
   * Parses the arguments of grpcurl.
   *
   * @throws IllegalArgumentException with a one-line message if Minos cannot send the same request
   */
  static GrpcurlCommand of(ToolArguments arguments, Path project) {
    Map<String, List<String>> options = options(arguments);
    Function<String, List<String>> valuesOf = name -> options.getOrDefault(name, List.of());
    Matcher call = CALL.matcher(String.join(" ", valuesOf.apply(POSITIONAL)));
    if (!call.matches()) {
      throw new IllegalArgumentException(
          "expected a call on this machine, such as 'localhost:50051 kv.KV/Get'");
    }
    if (!options.containsKey("-plaintext")) {
      throw new IllegalArgumentException(
          "init needs -plaintext; start the store without TLS, or write the description with 'tls'"
              + " yourself");
    }
    String method = call.group("service") + "/" + call.group("method");
    List<String> protos =
        protoFiles(valuesOf.apply("-proto"), valuesOf.apply("-import-path"), project);
    try {
      return new GrpcurlCommand(
          Integer.parseInt(call.group("port")),
          method,
          protos,
          protos.isEmpty()
              ? Optional.empty()
              : Optional.of(
                  new ProtoFiles(protos.stream().map(project::resolve).toList()).method(method)),
          valuesOf.apply("-H"),
          String.join("", valuesOf.apply("-d")));
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + e.getMessage(), e);
    }
  }

  /** Groups the arguments by option name. Like Go, treats {@code --d=x} as {@code -d x}. */
  private static Map<String, List<String>> options(ToolArguments arguments) {
    Map<String, List<String>> options = new HashMap<>();
    while (arguments.hasNext()) {
      String argument = arguments.next();
      String[] parts = argument.replaceFirst("^--", "-").split("=", 2);
      String name = argument.startsWith("-") ? parts[0].replace("-rpc-header", "-H") : POSITIONAL;
      boolean hasInlineValue = parts.length == 2 && !name.equals(POSITIONAL);
      if (hasInlineValue) {
        arguments.pushBack(parts[1]);
      }
      String value =
          switch (name) {
            case POSITIONAL -> argument;
            case "-d" -> arguments.nextBody(name);
            case "-H", "-proto", "-import-path", "-max-time", "-connect-timeout" ->
                arguments.nextValue();
            case "-plaintext", "-emit-defaults", "-v", "-vv" ->
                hasInlineValue ? arguments.nextValue() : "";
            case "-cacert", "-cert", "-key" ->
                arguments.nextValue(); // accepted here, so that of() can ask for -plaintext
            default -> throw ToolArguments.unknownOption(name);
          };
      options.computeIfAbsent(name, any -> new ArrayList<>()).add(value);
    }
    return options;
  }

  /**
   * Resolves the proto files and import paths. Omits import paths that contain one of the files,
   * since Minos searches parent folders anyway.
   */
  private static List<String> protoFiles(
      List<String> names, List<String> importPaths, Path project) {
    List<Path> folders = importPaths.stream().map(it -> project.resolve(it).normalize()).toList();
    List<Path> files =
        names.stream()
            .map(name ->
                folders.stream()
                    .map(it -> it.resolve(name))
                    .filter(Files::exists)
                    .findFirst()
                    .orElse(project.resolve(name))
                    .normalize())
            .toList();
    Stream<Path> extraFolders =
        folders.stream().filter(folder -> files.stream().noneMatch(it -> it.startsWith(folder)));
    return Stream.concat(files.stream(), extraFolders)
        .map(it -> "./" + project.relativize(it))
        .toList();
  }

  @Override
  public OptionalInt findPort(List<Integer> openPorts) {
    return OptionalInt.of(port);
  }

  @Override
  public String text() {
    return String.join("\n", headers) + PART_SEPARATOR + body;
  }

  @Override
  public GrpcurlCommand withText(String newText) {
    String[] parts = newText.split(PART_SEPARATOR, -1);
    return new GrpcurlCommand(
        port,
        method,
        protoFiles,
        definition,
        /* headers= */ parts[0].lines().toList(),
        /* body= */ parts[1]);
  }

  /** The tokens of the body that may be the key or the value; JSON field names are excluded. */
  @Override
  public List<String> candidateTokens() {
    return ExampleRequest.tokenize(body.replaceAll("\"\\w+\"\\s*:", ""));
  }

  @Override
  public RequestTemplate template() {
    return new RequestTemplate.Grpc(
        new TextTemplate(LOCAL_SERVER_ADDRESS),
        method,
        definition,
        body.isEmpty() ? Optional.empty() : Optional.of(new TextTemplate(body)),
        ExampleRequest.headersByName(headers),
        /* mayChangeState= */ false);
  }

  @Override
  public String statusName(int status) {
    return GrpcClient.statusNames().get(status);
  }

  @Override
  public void writeTo(DescriptionText text, String indent, String server) {
    text.line(indent + "grpc: " + quoted(server + "/" + method));
    text.bodyAndHeaders(indent, body, headers);
  }
}
