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
import minos.text.ClosestMatch;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses the requests in a store description, with the rules for interpreting their answers.
 *
 * @param protos empty if gRPC methods come from the reflection of the servers
 */
record RequestDescriptionParser(Optional<ProtoFiles> protos) {
  static final String MEMBERS = "members";

  static final String PROTO = "proto";
  private static final String GRPC = "grpc";
  private static final Pattern GRPC_CALL = Pattern.compile("([^/\\s]+)/([\\w.]+/\\w+)");

  /**
   * @param folder of the description
   */
  static RequestDescriptionParser of(YamlFields root, Path folder) {
    try {
      return new RequestDescriptionParser(
          root.has(PROTO)
              ? Optional.of(
                  new ProtoFiles(root.texts(PROTO).stream().map(folder::resolve).toList()))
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
   * @param ofServer the placeholders of the servers that clients talk to
   */
  Optional<RequestDescription> operation(YamlFields root, String name, List<String> ofServer) {
    List<String> known = new ArrayList<>(ofServer);
    known.addAll(StoreOperations.placeholders(name));
    known.add(Placeholders.REQUEST_ID);
    return call(
        root, name, known, StoreOperations.changes(name), StoreOperations.mayHaveResult(name));
  }

  /**
   * Parses a request for the state of a server, such as {@code leads}; empty if the file has none.
   */
  Optional<RequestDescription> question(YamlFields root, String key, List<String> known) {
    return call(root, key, known, false, true);
  }

  /** Parses the requests that change the members, or {@code automatic}. */
  Optional<MembershipRequests> members(YamlFields root, Placeholders places) {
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
    YamlFields part = root.firstPart(MEMBERS);
    part.requireKnownKeys(
        Stream.concat(Stream.of(Change.values()).map(Change::label), Stream.of("list")).toList());
    List<String> known = places.ofServer(MembershipRequests.MEMBER, MembershipRequests.MEMBER_ID);
    Map<Change, RequestDescription> changes = new EnumMap<>(Change.class);
    for (Change change : Change.values()) {
      call(part, change.label(), known, true, false)
          .ifPresent(request -> changes.put(change, request));
    }
    if (!changes.containsKey(Change.ADD) || !changes.containsKey(Change.REMOVE)) {
      throw root.error(
          MEMBERS, "needs 'add' and 'remove', each with 'http:' or 'command:' below it");
    }
    return Optional.of(new MembershipRequests(changes, question(part, "list", places.ofServer())));
  }

  /**
   * Parses a step of {@code setup}. Its command is a script for the shell that ends at the first
   * command that fails, since the exit code of the last one alone would hide that failure.
   */
  RequestDescription step(YamlFields part, List<String> known) {
    Optional<TextTemplate> script =
        part.has("http") || part.has(GRPC)
            ? Optional.empty()
            : Placeholders.template(part, "command", known);
    RequestTemplate request =
        script.isPresent()
            ? new RequestTemplate.Command(
                List.of(new TextTemplate("set -e; " + script.get().text()).asScript()))
            : request(part, known, true);
    return new RequestDescription(
        request, true, false, conditions(part, "ok"), List.of(), List.of(), Optional.empty());
  }

  private Optional<RequestDescription> call(
      YamlFields root, String key, List<String> known, boolean changes, boolean returnsValue) {
    if (!root.has(key)) {
      return Optional.empty();
    }
    YamlFields part = root.part(key);
    part.requireKnownKeys(
        "http", GRPC, "headers", "body", "command", "ok", "fail", "absent", "value");
    return Optional.of(
        new RequestDescription(
            request(part, known, changes),
            changes,
            returnsValue,
            conditions(part, "ok"),
            conditions(part, "fail"),
            conditions(part, "absent"),
            place(part, known)));
  }

  private RequestTemplate request(YamlFields part, List<String> known, boolean changes) {
    if (part.has(GRPC)) {
      return grpc(part, known, changes);
    }
    Optional<String> command = part.text("command");
    Optional<String> http = part.text("http");
    if (command.isPresent() == http.isPresent()) {
      throw part.error(
          "needs either 'http: GET http://{address}:{client}/{key}' or 'command: ./client get"
              + " {key}'");
    }
    if (command.isPresent()) {
      return new RequestTemplate.Command(Placeholders.words(part, "command", command.get(), known));
    }
    String[] words = http.orElse("").split("\\s+", 2);
    if (words.length < 2 || !words[0].matches("[A-Z]+") || !words[1].startsWith("http")) {
      throw part.error("http", "is not a request such as 'PUT http://{address}:{client}/{key}'");
    }

    TextTemplate url = Placeholders.checked(part, "http", words[1], known);
    return new RequestTemplate.Http(
        words[0], url, Placeholders.template(part, "body", known), headers(part));
  }

  private RequestTemplate grpc(YamlFields part, List<String> known, boolean changes) {
    if (part.has("http") || part.has("command")) {
      throw part.error(GRPC, "cannot be combined with 'http' or 'command'; keep one");
    }
    String example = "'{address}:{client}/kv.v1.KV/Get'";
    Matcher call = GRPC_CALL.matcher(part.required(GRPC, example));
    if (!call.matches()) {
      throw part.error(GRPC, "is not a call such as " + example);
    }
    Optional<GrpcMethod> definition;
    try {
      definition = protos.map(files -> files.method(call.group(2)));
    } catch (IllegalArgumentException e) {
      throw part.error(GRPC, "cannot be called: " + e.getMessage());
    }
    return new RequestTemplate.Grpc(
        Placeholders.checked(part, GRPC, call.group(1), known),
        call.group(2),
        definition,
        Placeholders.template(part, "body", known),
        headers(part),
        changes);
  }

  private static Map<String, String> headers(YamlFields part) {
    Map<String, String> headers = new LinkedHashMap<>();
    for (String header : part.texts("headers")) {
      String[] words = header.split(":\\s*", 2);
      if (words.length < 2) {
        throw part.error("headers", "has '" + header + "'; use the form 'Accept: text/plain'");
      }
      headers.put(words[0], Placeholders.withEnvironment(part, "headers", words[1]));
    }
    return headers;
  }

  private static List<AnswerPattern> conditions(YamlFields part, String key) {
    return part.elements(key).stream().map(each -> condition(part, key, each)).toList();
  }

  private static AnswerPattern condition(YamlFields part, String key, YamlNode node) {
    if (node instanceof YamlNode.Scalar) {
      return new AnswerPattern(
          Optional.of(status(part, key, node.text(), part.has(GRPC))),
          Optional.empty(),
          Optional.empty());
    }
    YamlFields fields = part.part(key, node);
    fields.requireKnownKeys("status", "has", "lacks");
    return new AnswerPattern(
        fields.text("status").map(text -> status(fields, "status", text, part.has(GRPC))),
        pattern(fields, "has"),
        pattern(fields, "lacks"));
  }

  private static int status(YamlFields part, String key, String text, boolean isGrpc) {
    if (isGrpc) {
      List<String> names = GrpcClient.statuses();
      int status = text.matches("\\d{1,2}") ? Integer.parseInt(text) : names.indexOf(text);
      if (status < 0 || status >= names.size()) {
        throw part.error(key, "has an " + ClosestMatch.unknownMessage("gRPC status", text, names));
      }
      return status;
    }
    if (!text.matches("\\d{1,3}")) {
      throw part.error(
          key,
          "is '"
              + text
              + "'; use an HTTP status such as 404, an exit code, or {status: 200, has: 'some"
              + " text'}");
    }
    return Integer.parseInt(text);
  }

  private static Optional<Pattern> pattern(YamlFields part, String key) {
    return part.text(key).map(text -> part.pattern(key, text, Pattern.DOTALL));
  }

  private static Optional<RequestDescription.Place> place(YamlFields part, List<String> known) {
    Optional<TextTemplate> text =
        Placeholders.template(
            part, "value", known.contains("key") ? List.of("key", "value") : List.of("value"));
    if (text.isPresent() && !text.get().text().matches("/.*|\\|base64|.*\\{value}.*")) {
      throw part.error(
          "value", "is not a JSON pointer such as /kvs/0/value, nor a text such as 'is {value}'");
    }
    return text.map(TextTemplate::text)
        .map(it ->
            new RequestDescription.Place(
                new TextTemplate(it.replaceFirst("\\|base64$", "")),
                it.endsWith(TextTemplate.BASE64)));
  }
}
