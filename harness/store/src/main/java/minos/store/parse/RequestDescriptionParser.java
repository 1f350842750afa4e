package minos.store.parse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.history.Op;
import minos.store.description.MembershipRequests;
import minos.store.description.MembershipRequests.Change;
import minos.store.grpc.GrpcClient;
import minos.store.grpc.GrpcMethod;
import minos.store.grpc.ProtoFiles;
import minos.store.request.AnswerPattern;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.RequestTemplate;
import minos.store.request.StoreOperations;
import minos.store.request.TextTemplate;
import minos.store.request.ValueVersions;
import minos.text.ClosestMatch;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses the requests in a store description, with the rules for interpreting their answers.
 *
 * @param protos the {@code .proto} files; empty to use gRPC server reflection
 */
record RequestDescriptionParser(Optional<ProtoFiles> protos) {
  static final String MEMBERS = "members";

  static final String PROTO = "proto";
  private static final String GRPC = "grpc";

  /** Matches {@code localhost:2379/kv.v1.KV/Get}. */
  private static final Pattern GRPC_CALL =
      Pattern.compile("(?<server>[^/\\s]+)/(?<method>[\\w.]+/\\w+)");

  /**
   * Creates a parser for the files listed under {@code proto}, if any.
   *
   * @param folder the folder of the description
   */
  static RequestDescriptionParser of(YamlFields root, Path folder) {
    try {
      return new RequestDescriptionParser(
          root.has(PROTO)
              ? Optional.of(
                  new ProtoFiles(root.strings(PROTO).stream().map(folder::resolve).toList()))
              : Optional.empty());
    } catch (IOException e) {
      throw root.error(
          PROTO,
          "names " + e.getMessage() + ", which cannot be read; name .proto files or their folders");
    }
  }

  /**
   * Parses the request for an operation; empty if the file has none.
   *
   * @param serverPlaceholders the placeholders of the servers that clients talk to
   */
  Optional<RequestDescription> operation(
      YamlFields root, String name, List<String> serverPlaceholders) {
    List<String> knownPlaceholders = new ArrayList<>(serverPlaceholders);
    knownPlaceholders.addAll(StoreOperations.placeholders(name));
    knownPlaceholders.add(Placeholders.REQUEST_ID);
    return parseDescription(
        root,
        name,
        knownPlaceholders,
        StoreOperations.mayChangeState(name),
        StoreOperations.mayHaveResult(name));
  }

  /**
   * Parses a status query such as {@code leads}, which asks a node whether it is the leader; empty
   * if the file has none.
   */
  Optional<RequestDescription> statusRequest(
      YamlFields root, String key, List<String> knownPlaceholders) {
    return parseDescription(
        root, key, knownPlaceholders, /* isMutation= */ false, /* returnsValue= */ true);
  }

  /**
   * Parses the {@code members} key: the requests that change the cluster's membership, or the word
   * {@code automatic}.
   */
  Optional<MembershipRequests> members(YamlFields root, Placeholders placeholders) {
    if (!root.has(MEMBERS)) {
      return Optional.empty();
    }
    if (root.node(MEMBERS).orElseThrow() instanceof YamlNode.Scalar text) {
      if (!text.text().equals("automatic")) {
        throw root.error(
            MEMBERS, "is '" + text.text() + "'; use 'automatic', or 'add' and 'remove'");
      }
      return Optional.of(MembershipRequests.AUTOMATIC);
    }
    YamlFields section = root.firstSection(MEMBERS);
    section.requireKnownKeys(
        Stream.concat(Stream.of(Change.values()).map(Change::label), Stream.of("list")).toList());
    List<String> knownPlaceholders =
        placeholders.namesForServer(MembershipRequests.MEMBER, MembershipRequests.MEMBER_ID);
    Map<Change, RequestDescription> changes = new EnumMap<>(Change.class);
    for (Change change : Change.values()) {
      parseDescription(
              section,
              change.label(),
              knownPlaceholders,
              /* isMutation= */ true,
              /* returnsValue= */ false)
          .ifPresent(request -> changes.put(change, request));
    }
    if (!(changes.containsKey(Change.ADD) || section.has("list"))
        || !changes.containsKey(Change.REMOVE)) {
      throw root.error(
          MEMBERS,
          "needs 'add' and 'remove', each with 'http:' or 'command:' below it; if servers join by"
              + " starting empty, 'remove' and 'list'");
    }
    return Optional.of(
        new MembershipRequests(
            changes, statusRequest(section, "list", placeholders.namesForServer())));
  }

  /**
   * Parses a {@code setup} step. Commands run with {@code set -e}, so that an early failure is not
   * hidden.
   */
  RequestDescription setupStep(YamlFields section, List<String> knownPlaceholders) {
    Optional<TextTemplate> script =
        section.has("http") || section.has(GRPC)
            ? Optional.empty()
            : Placeholders.optionalTemplate(section, "command", knownPlaceholders);
    RequestTemplate request =
        script.isPresent()
            ? new RequestTemplate.Command(
                List.of(new TextTemplate("set -e; " + script.get().text()).asScript()))
            : request(section, knownPlaceholders, /* isMutation= */ true);
    return new RequestDescription(
        request,
        /* mayChangeState= */ true,
        /* returnsValue= */ false,
        answerPatterns(section, "ok"),
        /* fail= */ List.of(),
        /* absent= */ List.of(),
        /* valueLocator= */ Optional.empty());
  }

  private Optional<RequestDescription> parseDescription(
      YamlFields root,
      String key,
      List<String> knownPlaceholders,
      boolean isMutation,
      boolean returnsValue) {
    if (!root.has(key)) {
      return Optional.empty();
    }
    YamlFields section = root.section(key);
    section.requireKnownKeys(
        "http",
        GRPC,
        "headers",
        "body",
        "command",
        "ok",
        "fail",
        Op.MISMATCH,
        "absent",
        "value",
        ValueVersions.KEY);
    if (section.has(Op.MISMATCH)
        && !List.of("cas", StoreOperations.WRITE_IF_ABSENT).contains(key)) {
      throw section.error(Op.MISMATCH, "is only for 'cas' and 'write-if-absent'; use 'fail' here");
    }
    if (section.has(ValueVersions.KEY) && !key.equals("read")) {
      throw section.error(ValueVersions.KEY, "is only for 'read'; move it there");
    }
    return Optional.of(
        new RequestDescription(
            request(section, knownPlaceholders, isMutation),
            isMutation,
            returnsValue,
            answerPatterns(section, "ok"),
            answerPatterns(section, "fail"),
            section.has(Op.MISMATCH)
                ? Optional.of(answerPatterns(section, Op.MISMATCH))
                : Optional.empty(),
            answerPatterns(section, "absent"),
            valueLocator(section, "value", knownPlaceholders),
            section.has("http")
                ? section.stringMatching(
                    ValueVersions.KEY,
                    "/.*|[\\w-]+",
                    "use a header such as ETag, or a JSON pointer such as /index")
                : section.stringMatching(
                    ValueVersions.KEY, "/.*", "use a JSON pointer such as /index")));
  }

  private RequestTemplate request(
      YamlFields section, List<String> knownPlaceholders, boolean isMutation) {
    if (section.has(GRPC)) {
      return grpc(section, knownPlaceholders, isMutation);
    }
    Optional<String> command = section.string("command");
    Optional<String> http = section.string("http");
    boolean hasBothOrNeither = command.isPresent() == http.isPresent();
    if (hasBothOrNeither) {
      throw section.error(
          "needs either 'http: GET http://{address}:{client}/{key}' or 'command: ./client get"
              + " {key}'");
    }
    if (command.isPresent()) {
      return new RequestTemplate.Command(
          Placeholders.parseCommand(section, "command", command.get(), knownPlaceholders));
    }
    String[] methodAndUrl = http.orElse("").split("\\s+", 2);
    if (methodAndUrl.length < 2
        || !methodAndUrl[0].matches("[A-Z]+")
        || !methodAndUrl[1].startsWith("http")) {
      throw section.error("http", "is not a request such as 'PUT http://{address}:{client}/{key}'");
    }

    TextTemplate url =
        Placeholders.validatedTemplate(section, "http", methodAndUrl[1], knownPlaceholders);
    return new RequestTemplate.Http(
        methodAndUrl[0],
        url,
        Placeholders.optionalTemplate(section, "body", knownPlaceholders),
        headers(section));
  }

  private RequestTemplate grpc(
      YamlFields section, List<String> knownPlaceholders, boolean isMutation) {
    if (section.has("http") || section.has("command")) {
      throw section.error(GRPC, "cannot be combined with 'http' or 'command'; keep one");
    }
    String example = "'{address}:{client}/kv.v1.KV/Get'";
    Matcher call = GRPC_CALL.matcher(section.requiredString(GRPC, example));
    if (!call.matches()) {
      throw section.error(GRPC, "is not a call such as " + example);
    }
    Optional<GrpcMethod> definition;
    try {
      definition = protos.map(files -> files.method(call.group("method")));
    } catch (IllegalArgumentException e) {
      throw section.error(GRPC, "cannot be called: " + e.getMessage());
    }
    return new RequestTemplate.Grpc(
        Placeholders.validatedTemplate(section, GRPC, call.group("server"), knownPlaceholders),
        call.group("method"),
        definition,
        Placeholders.optionalTemplate(section, "body", knownPlaceholders),
        headers(section),
        isMutation);
  }

  private static Map<String, String> headers(YamlFields section) {
    Map<String, String> headers = new LinkedHashMap<>();
    for (String header : section.strings("headers")) {
      String[] nameAndValue = header.split(":\\s*", 2);
      if (nameAndValue.length < 2) {
        throw section.error("headers", "has '" + header + "'; use the form 'Accept: text/plain'");
      }
      Optional<String> mistake =
          new TextTemplate(nameAndValue[1])
              .unknownModifierError(RequestTemplate.HEADER_PLACEHOLDERS);
      if (mistake.isPresent()) {
        throw section.error("headers", mistake.get());
      }
      headers.put(
          nameAndValue[0], Placeholders.expandEnvironment(section, "headers", nameAndValue[1]));
    }
    return headers;
  }

  private static List<AnswerPattern> answerPatterns(YamlFields section, String key) {
    return section.elements(key).stream().map(each -> answerPattern(section, key, each)).toList();
  }

  private static AnswerPattern answerPattern(YamlFields section, String key, YamlNode node) {
    if (node instanceof YamlNode.Scalar) {
      return new AnswerPattern(
          Optional.of(status(section, key, node.text(), section.has(GRPC))),
          /* required= */ Optional.empty(),
          /* forbidden= */ Optional.empty());
    }
    YamlFields fields = section.section(key, node);
    fields.requireKnownKeys("status", "has", "lacks");
    return new AnswerPattern(
        fields.string("status").map(text -> status(fields, "status", text, section.has(GRPC))),
        pattern(fields, "has"),
        pattern(fields, "lacks"));
  }

  private static int status(YamlFields section, String key, String text, boolean isGrpc) {
    if (isGrpc) {
      List<String> names = GrpcClient.statusNames();
      int status = text.matches("\\d{1,2}") ? Integer.parseInt(text) : names.indexOf(text);
      if (status < 0 || status >= names.size()) {
        throw section.error(
            key, "has an " + ClosestMatch.unknownMessage("gRPC status", text, names));
      }
      return status;
    }
    if (!text.matches("\\d{1,3}")) {
      throw section.error(
          key,
          "is '"
              + text
              + "'; use an HTTP status such as 404, an exit code, or {status: 200, has: 'some"
              + " text'}");
    }
    return Integer.parseInt(text);
  }

  private static Optional<Pattern> pattern(YamlFields section, String key) {
    return section
        .string(key)
        .map(text -> section.compileRegex(key, AnswerPattern.withQuotedId(text), Pattern.DOTALL));
  }

  static Optional<RequestDescription.ValueLocator> valueLocator(
      YamlFields section, String key, List<String> knownPlaceholders) {
    List<String> allowedPlaceholders =
        knownPlaceholders.contains("key") ? List.of("key", "value") : List.of("value");
    Optional<TextTemplate> template =
        Placeholders.optionalTemplate(section, key, allowedPlaceholders);
    if (template.isEmpty()) {
      return Optional.empty();
    }
    String text = template.get().text();
    // Allowed are a JSON pointer, "|base64" alone, and a string that contains {value}.
    if (!text.matches("/.*|\\|base64|.*\\{value}.*")) {
      throw section.error(
          key, "is not a JSON pointer such as /kvs/0/value, nor a text such as 'is {value}'");
    }
    TextTemplate locator = new TextTemplate(text.replaceFirst("\\|base64$", ""));
    return Optional.of(
        new RequestDescription.ValueLocator(locator, text.endsWith(TextTemplate.BASE64_MODIFIER)));
  }
}
