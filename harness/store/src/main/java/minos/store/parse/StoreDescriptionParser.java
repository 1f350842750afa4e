package minos.store.parse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.Cluster;
import minos.cluster.NodeRole;
import minos.cluster.StoreChoices;
import minos.cluster.StoreProfile;
import minos.host.cluster.ServerPort;
import minos.quarantine.Quarantine;
import minos.secret.Masker;
import minos.store.compose.ComposeService;
import minos.store.description.Promises;
import minos.store.description.RoleDescription;
import minos.store.description.StartOrder;
import minos.store.description.StoreClients;
import minos.store.description.StoreDescription;
import minos.store.description.StoreVersion;
import minos.store.description.StoreWorkloads;
import minos.store.request.Placeholders;
import minos.store.request.StoreOperations;
import minos.text.ClosestMatch;
import minos.text.TextFiles;
import minos.yaml.MalformedYamlException;
import minos.yaml.YamlFields;
import minos.yaml.YamlParser;

/** Parses a store description; reports each mistake with its line and how to correct it. */
public final class StoreDescriptionParser {
  private static final String NAME_REGEX = "[\\p{L}\\p{N}][\\p{L}\\p{N} ._-]{0,59}";
  private static final List<String> KEYS =
      Stream.of(
              List.of(
                  "name",
                  DescriptionVariables.KEY,
                  RoleParser.KEY,
                  RoleParser.CLIENTS,
                  SetupParser.KEY),
              RoleParser.SERVER_KEYS,
              ComposeSelectionParser.KEYS,
              ClientDescriptionParser.KEYS,
              List.of("takeover", Promises.KEY, Quarantine.KEY, RequestDescriptionParser.PROTO),
              ServerLogFormatParser.KEYS,
              StoreOperations.TOP_LEVEL_OPERATIONS)
          .flatMap(List::stream)
          .toList();

  private final YamlFields root;
  private final DescriptionContext context;
  private final ComposeSelectionParser compose;
  private final List<RoleDescription> roles;

  private StoreDescriptionParser(
      YamlFields rawFields, String text, Path folder, StoreChoices choices) {
    rawFields.requireKnownKeys(KEYS);
    DescriptionVariables variables = DescriptionVariables.parse(rawFields, choices.variables());
    root =
        rawFields.section("the file", variables.substitute(rawFields.file(), rawFields.mapping()));
    // Before the rest is parsed, since its errors quote the file.
    Masker.learn(SecretFinder.inFile(text, root.mapping(), variables.values()));
    context =
        new DescriptionContext(
            name(root), folder, variables, RequestDescriptionParser.of(root, folder));
    compose = ComposeSelectionParser.of(root, context);
    roles = new RoleParser(root, context, compose, choices.nodeCounts()).parse();
  }

  /**
   * Reads a description from a file.
   *
   * @throws MalformedYamlException with a one-line message if the file is not a store description
   */
  public static StoreDescription read(Path path) throws IOException {
    Path folder = Optional.ofNullable(path.toAbsolutePath().getParent()).orElse(path);
    return read(path.toString(), TextFiles.read(path), folder, StoreChoices.NONE);
  }

  /**
   * Parses the content of a description.
   *
   * @param file the name of the description, for messages
   * @param folder the folder in which the store's commands run
   * @throws IllegalArgumentException with a one-line message if the choices or the start order are
   *     impossible
   */
  public static StoreDescription read(String file, String text, Path folder, StoreChoices choices) {
    String hint = "a store description needs 'command', 'read' and 'write'";
    YamlFields root =
        YamlFields.of(
            file,
            YamlParser.read(file, text, hint),
            "the file",
            StoreDescriptionParser::unknownKeyMessage);
    return new StoreDescriptionParser(root, text, folder, choices).description(text);
  }

  /**
   * Parses a description again, with other variables or node counts.
   *
   * @throws IllegalArgumentException with a one-line message if the description is invalid with
   *     these choices
   */
  public static StoreDescription reread(StoreDescription store, StoreChoices choices) {
    StoreDescription.Source source = store.source();
    boolean keepsVariables =
        source.variables().entrySet().containsAll(choices.variables().entrySet());
    if (!changesRoleCounts(store, choices.nodeCounts()) && keepsVariables) {
      return store;
    }
    return read(source.file(), source.text(), source.folder(), choices);
  }

  private static boolean changesRoleCounts(
      StoreDescription store, Map<String, Integer> countsByRole) {
    if (!store.hasNamedRoles()) {
      // A plain count, as in --nodes 5, has the role "". It does not change the description.
      return countsByRole.keySet().stream().anyMatch(role -> !role.isEmpty());
    }
    return !countsByRole.isEmpty() && !countsByRole.equals(store.nodeRoles().counts());
  }

  private static String unknownKeyMessage(String key, Collection<String> known) {
    return ClosestMatch.find(key, known)
        .map(match -> "unknown key '%s'; did you mean '%s'?".formatted(key, match))
        .orElseGet(
            () -> "unknown key '%s'; known keys: %s".formatted(key, String.join(", ", known)));
  }

  private StoreDescription description(String text) {
    List<ComposeService> services =
        roles.stream().flatMap(role -> role.composeServices().stream()).toList();
    services.forEach(service -> Masker.learn(SecretFinder.inService(service)));
    roles.stream()
        .flatMap(role -> role.versions().all().stream())
        .flatMap(version -> version.server().files().templates().stream())
        .flatMap(template -> template.texts().stream())
        .forEach(template -> Masker.learn(SecretFinder.inText(/* key= */ "", template)));
    StoreDescription.Source source =
        new StoreDescription.Source(
            root.file(), text, context.folder(), context.variables().values());
    StoreClients clients =
        new ClientDescriptionParser(
                root, context, commonPlaceholders(role -> role.nodeRole().servesClients()))
            .parse();
    Promises promises = Promises.parse(root, isAttached());
    StoreDescription store =
        new StoreDescription(
            source,
            context.storeName(),
            roles,
            clients,
            promises,
            new SetupParser(root, context, roles, role -> commonPlaceholders(role::equals))
                .parse(clients),
            new StoreProfile(
                ServerLogFormatParser.parseFormat(root),
                ServerLogFormatParser.parseLogLineRules(root),
                clients.connection().timeout(),
                clients.stateRequestKind(),
                promises.weakReadGuarantee(),
                promises.survivesEmptyDisk()),
            ServerDescriptionParser.parseDuration(root, "takeover", Cluster.USUAL_TAKEOVER),
            compose.unusedParts(services),
            new StoreDescription.SuiteSettings(
                Quarantine.parseFromStore(root, context.storeName()),
                context.variables().variedVariables()));
    requireWorkload(store);
    requireConsistentRoles();
    List<StartOrder.Stage> unused = StartOrder.stagesOf(store); // throws on a cycle
    return store;
  }

  /** The placeholders that all selected roles have in common. */
  private Placeholders commonPlaceholders(Predicate<RoleDescription> roleFilter) {
    List<List<String>> portsOfEachRole =
        roles.stream().filter(roleFilter).map(StoreDescriptionParser::ports).toList();
    List<String> commonPorts =
        portsOfEachRole.getFirst().stream()
            .filter(port -> portsOfEachRole.stream().allMatch(each -> each.contains(port)))
            .toList();
    return new Placeholders(
        commonPorts,
        roles.stream()
            .filter(role -> !role.name().isEmpty())
            .flatMap(StoreDescriptionParser::rolePlaceholders)
            .toList());
  }

  private static Stream<String> rolePlaceholders(RoleDescription role) {
    Placeholders placeholders = new Placeholders(ports(role), /* rolePlaceholders= */ List.of());
    return Stream.concat(
        placeholders.namesForRole(role.name(), role.server().memberTemplate().isPresent()).stream(),
        role.nodes().stream().flatMap(placeholders::namesForNode));
  }

  private static List<String> ports(RoleDescription role) {
    return role.server().ports().stream().map(ServerPort::name).toList();
  }

  private void requireWorkload(StoreDescription store) {
    StoreWorkloads workloads = new StoreWorkloads(store);
    // Check the most common workload first, since checking the others takes time.
    if (workloads.canRun("read-write") || workloads.runnableNames().findAny().isPresent()) {
      return;
    }
    Optional<String> unsafeReason = workloads.unsafeReasons().findFirst();
    if (unsafeReason.isPresent()) {
      throw root.error(
          unsafeReason.get() + "; make the request use the key, or let Minos start the servers");
    }
    if (root.has(ClientDescriptionParser.OPERATIONS)) {
      throw root.error(
          ClientDescriptionParser.OPERATIONS,
          "has too few operations for any workload; add some, such as read and write, or define"
              + " 'workloads' of your own");
    }
    String missingOp = store.clients().operations().contains("read") ? "write" : "read";
    throw root.error(
        "'%s' is missing; add '%s:' with 'http:' or 'command:' below it"
            .formatted(missingOp, missingOp));
  }

  /** Whether Minos attaches to servers that are already running. */
  private boolean isAttached() {
    return roles.getFirst().startup().attached().isPresent();
  }

  private void requireConsistentRoles() {
    long attachmentKinds =
        roles.stream()
            .map(role -> role.startup().attached().map(Object::getClass))
            .distinct()
            .count();
    if (attachmentKinds > 1) {
      throw root.error(
          RoleParser.KEY,
          "has only some roles with 'attach', or with different kinds of it; attach all in the same"
              + " way");
    }
    List<RoleDescription> rolesWithMembers =
        roles.stream()
            .filter(role ->
                role.nodeRole().use() == NodeRole.Use.SERVER
                    && role.requests().members().isPresent())
            .toList();
    if (rolesWithMembers.size() > 1) {
      throw rolesWithMembers
          .get(1)
          .yaml()
          .error(
              RequestDescriptionParser.MEMBERS,
              "applies to several roles; keep it in the one whose members change");
    }
    List<List<String>> distinctVersionLists =
        roles.stream()
            .filter(role -> role.versions().canUpgrade())
            .map(role -> role.versions().all().stream().map(StoreVersion::name).toList())
            .distinct()
            .toList();
    if (distinctVersionLists.size() > 1) {
      throw root.error(
          RoleParser.KEY, "has roles with different 'versions'; give them the same names");
    }
    for (RoleDescription role : roles) {
      Optional<String> roleToJoin = role.startup().spareFor();
      if (roleToJoin.isPresent()
          && rolesWithMembers.stream().noneMatch(it -> roleToJoin.get().equals(it.name()))) {
        throw role.yaml()
            .error(
                "joins", "names a role without 'members', which says how a node joins; add that");
      }
      boolean needsPlainProcess = !isAttached() && !role.hasImage();
      if (needsPlainProcess && roles.stream().anyMatch(other -> !other.hasCommand())) {
        throw root.error(
            RoleParser.KEY,
            "has the role %s without an image, and others without a command; give all an image, or all a command"
                .formatted(role.name()));
      }
    }
  }

  /** The value of the key {@code name}, or else the file name without its extension. */
  private static String name(YamlFields root) {
    return root.stringMatching(
            "name", NAME_REGEX, "use up to 60 letters, digits, spaces, dots, - and _")
        .orElseGet(
            () -> Path.of(root.file()).getFileName().toString().replaceFirst("\\.[^.]*$", ""));
  }

  /**
   * Returns the values of a key, and checks that each is a known name.
   *
   * @param kind the kind of name for error messages, such as {@code role}
   */
  static List<String> validatedNames(
      YamlFields section, String key, String kind, List<String> known) {
    for (String name : section.strings(key)) {
      if (!known.contains(name)) {
        throw section.error(key, "has an " + ClosestMatch.unknownMessage(kind, name, known));
      }
    }
    return section.strings(key);
  }
}
