package minos.store.parse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import minos.store.compose.ComposeService;
import minos.store.description.BuiltInClientDescription;
import minos.store.description.ClientProgramDescription;
import minos.store.description.Promises;
import minos.store.description.StoreClients;
import minos.store.description.StoreDescription;
import minos.store.description.StoreVersions;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.StoreOperation;
import minos.text.ClosestMatch;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlParser;

/** Parses a store description; reports each mistake with its line and how to correct it. */
public final class StoreDescriptionParser {
  private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N} ._-]{0,59}");
  private static final List<String> KEYS =
      List.of(
          "ready",
          "leads",
          "takeover",
          "client",
          "operations",
          MembershipRequestsParser.KEY,
          Promises.KEY,
          ServerLogFormatParser.KEY,
          ServerLogFormatParser.TRIGGERS,
          FaultCommandParser.KEY);

  private static final Duration TAKEOVER = Duration.ofSeconds(3);

  private final String file;
  private final YamlFields root;
  private final Placeholders places;
  private final List<ComposeService> services;

  /**
   * @param folder of the file
   */
  private StoreDescriptionParser(String file, YamlFields root, Path folder)
      throws MalformedYamlException {
    List<String> keys = new ArrayList<>(List.of("name"));
    keys.addAll(ServerDescriptionParser.KEYS);
    keys.addAll(StoreImageParser.KEYS);
    keys.addAll(ComposeSelectionParser.KEYS);
    keys.addAll(KEYS);
    keys.addAll(StoreVersionParser.KEYS);
    Arrays.stream(StoreOperation.values()).map(StoreOperation::word).forEach(keys::add);
    root.requireKnownKeys(keys);
    this.file = file;
    this.root = root;
    this.services = ComposeSelectionParser.services(root, folder);
    this.places =
        new ServerDescriptionParser(root, ComposeSelectionParser.ports(services)).placeholders();
  }

  /**
   * @throws MalformedYamlException with a one-line message if the file is not a store description
   */
  public static StoreDescription read(Path path) throws IOException, MalformedYamlException {
    Path folder = Optional.ofNullable(path.toAbsolutePath().getParent()).orElse(path);
    return read(path.toString(), Files.readString(path), folder);
  }

  /**
   * @param file name of the description, for messages
   * @param folder in which the store's commands run
   */
  public static StoreDescription read(String file, String text, Path folder)
      throws MalformedYamlException {
    String needs = "a store description needs 'command', 'read' and 'write'";
    YamlFields root =
        YamlFields.of(
            file, YamlParser.read(file, text, needs), "the file", StoreDescriptionParser::unknown);
    return new StoreDescriptionParser(file, root, folder).description(text, folder);
  }

  private static String unknown(String word, Collection<String> known) {
    return ClosestMatch.of(word, known)
        .map(match -> "unknown key '%s'; did you mean '%s'?".formatted(word, match))
        .orElseGet(
            () -> "unknown key '%s'; known keys: %s".formatted(word, String.join(", ", known)));
  }

  private StoreDescription description(String text, Path folder) throws MalformedYamlException {
    ClientDescriptionParser clients = new ClientDescriptionParser(root, places);
    Optional<BuiltInClientDescription> driver = clients.driver();
    Optional<ClientProgramDescription> client =
        driver.isPresent() ? Optional.empty() : clients.program(folder);
    Map<StoreOperation, RequestDescription> calls = calls(driver.isPresent() || client.isPresent());
    if (driver.isEmpty()) {
      requireWorkload(client.map(ClientProgramDescription::operations).orElse(calls.keySet()));
    }
    StoreVersions versions = new StoreVersionParser(root, name(), folder, services).versions();
    StoreDescription.Compose compose =
        new StoreDescription.Compose(
            services, ComposeSelectionParser.others(root, folder, services));
    return new StoreDescription(
        new StoreDescription.Source(file, text, SecretFinder.in(text, root.mapping(), services)),
        name(),
        versions,
        compose,
        new StoreClients(calls, client, driver),
        Promises.parse(root),
        control());
  }

  private StoreDescription.Control control() throws MalformedYamlException {
    return new StoreDescription.Control(
        ready(),
        new StoreDescription.Leader(
            RequestDescriptionParser.question(root, "leads", places),
            ServerLogFormatParser.format(root),
            ServerDescriptionParser.duration(root, "takeover", TAKEOVER)),
        MembershipRequestsParser.members(root, places),
        new FaultCommandParser(root, places).faults(),
        ServerLogFormatParser.lines(root));
  }

  /** The request {@code ready}, at the top level or below {@code start}. */
  private Optional<RequestDescription> ready() throws MalformedYamlException {
    for (YamlFields start : root.parts("start")) {
      start.requireKnownKeys(List.of("within", "ready", StoreVersionParser.AT_START));
      Optional<RequestDescription> ready = RequestDescriptionParser.ready(start, places);
      if (ready.isPresent()) {
        return ready;
      }
    }
    return RequestDescriptionParser.ready(root, places);
  }

  private Map<StoreOperation, RequestDescription> calls(boolean hasClient)
      throws MalformedYamlException {
    Map<StoreOperation, RequestDescription> calls = new EnumMap<>(StoreOperation.class);
    for (StoreOperation operation : StoreOperation.values()) {
      Optional<RequestDescription> call =
          RequestDescriptionParser.operation(root, operation, places);
      if (call.isPresent() && hasClient) {
        throw root.error(
            operation.word(),
            "and 'client' cannot be combined; the client carries out all operations");
      }
      call.ifPresent(it -> calls.put(operation, it));
    }
    return calls;
  }

  private void requireWorkload(Set<StoreOperation> operations) throws MalformedYamlException {
    if (!StoreOperation.workloads(operations).isEmpty()) {
      return;
    }
    for (StoreOperation needed : List.of(StoreOperation.READ, StoreOperation.WRITE)) {
      if (!operations.contains(needed)) {
        throw new MalformedYamlException(
            file,
            root.mapping().line(),
            "'%s' is missing; add '%s:' with 'http:' or 'command:' below it"
                .formatted(needed.word(), needed.word()));
      }
    }
  }

  /** The given name, or the file name without its extension. */
  private String name() throws MalformedYamlException {
    Optional<String> name = root.text("name");
    if (name.isPresent() && !NAME.matcher(name.get()).matches()) {
      throw root.error(
          "name", "is '" + name.get() + "'; use up to 60 letters, digits, spaces, dots, - and _");
    }
    return name.orElseGet(
        () -> Path.of(file).getFileName().toString().replaceFirst("\\.[^.]*$", ""));
  }
}
