package minos.store.parse;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import minos.cluster.Deployment;
import minos.cluster.NodeRole;
import minos.cluster.ServerLogFormat;
import minos.fault.CustomFaultType;
import minos.store.compose.ComposeService;
import minos.store.description.Attachment;
import minos.store.description.FaultCommand;
import minos.store.description.RoleDescription;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.store.request.TextTemplate;
import minos.text.ClosestMatch;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses the roles (groups of nodes with the same settings) of a store description; a file without
 * {@code roles} has a single unnamed role.
 *
 * @param nodeCounts the node counts that the user has chosen, see {@link
 *     minos.cluster.StoreChoices#nodeCounts}
 */
record RoleParser(
    YamlFields root,
    DescriptionContext context,
    ComposeSelectionParser compose,
    Map<String, Integer> nodeCounts) {
  static final String KEY = "roles";
  static final String CLIENTS = "clients";

  /** The keys allowed both at the top level and in a role. */
  static final List<String> SERVER_KEYS =
      Stream.of(
              ServerDescriptionParser.KEYS,
              StoreVersionParser.IMAGE_KEYS,
              List.of(
                  AttachmentParser.KEY,
                  "ready",
                  "leads",
                  RequestDescriptionParser.MEMBERS,
                  FaultCommandParser.KEY),
              StoreVersionParser.KEYS)
          .flatMap(List::stream)
          .toList();

  private static final String COUNT = "count";
  private static final String AFTER = "after";
  private static final String JOINS = "joins";
  private static final String ONCE = "once";
  private static final List<String> ROLE_ONLY_KEYS =
      List.of(COUNT, AFTER, JOINS, ONCE, ComposeSelectionParser.NODES);

  /**
   * The only top-level keys that a helper role (one that is never a target of faults) inherits. The
   * rest apply to the store's servers.
   */
  private static final List<String> HELPER_INHERITED_KEYS = List.of("image", "build", "start");

  private static final int NODES_MAX = 99;

  /**
   * The role's name in a file without {@code roles}; also the key of a plain {@code --nodes N} in
   * {@code nodeCounts}.
   */
  private static final String UNNAMED = "";

  /** A role with its own and inherited settings, before nodes are assigned. */
  private record Draft(
      String name, YamlFields fields, NodeRole.Use use, List<ComposeService> services) {}

  /**
   * Parses all roles and assigns their nodes.
   *
   * @throws IllegalArgumentException if the chosen node counts do not fit the roles
   */
  List<RoleDescription> parse() {
    List<Draft> drafts =
        root.has(KEY)
            ? drafts()
            : List.of(
                new Draft(UNNAMED, root, NodeRole.Use.SERVER, compose.services(root, UNNAMED)));
    List<String> roleNames =
        drafts.stream().map(Draft::name).filter(name -> !name.isEmpty()).toList();
    for (String name : nodeCounts.keySet()) {
      if (!name.isEmpty() && !roleNames.contains(name)) {
        throw new IllegalArgumentException(
            "--nodes: %s: %s"
                .formatted(
                    root.location(KEY), ClosestMatch.unknownMessage("role", name, roleNames)));
      }
    }
    List<String> clientRoles = clientRoles(drafts, roleNames);
    List<String> rolePlaceholders =
        roleNames.isEmpty() ? List.of() : rolePlaceholders(drafts, clientRoles.getFirst());
    List<RoleDescription> roles = new ArrayList<>();
    int firstNodeNumber = 1;
    for (Draft draft : drafts) {
      boolean isDefaultRole = draft.name.equals(clientRoles.getFirst());
      OptionalInt requestedCount = requestedNodeCount(draft, isDefaultRole);
      List<ComposeService> services = compose.instances(draft.services, requestedCount);
      int count = draft.services.isEmpty() ? requestedCount.orElse(1) : services.size();
      if (count < requestedCount.orElse(0) && !draft.name.isEmpty()) {
        throw new IllegalArgumentException(
            "%s: the role %s cannot have %d nodes, since its services have only %d"
                .formatted(
                    draft.fields.location(ComposeSelectionParser.NODES),
                    draft.name,
                    requestedCount.orElse(0),
                    count));
      }
      boolean runChoosesNodes = draft.name.isEmpty() && services.isEmpty();
      NodeRole role =
          new NodeRole(
              draft.name,
              runChoosesNodes ? List.of() : Deployment.nodeNames(firstNodeNumber, count),
              draft.use,
              clientRoles.contains(draft.name),
              canFindLeader(draft, clientRoles));
      roles.add(buildRole(draft, role, services, rolePlaceholders, roleNames));
      firstNodeNumber += count;
    }
    return roles;
  }

  /**
   * The placeholders that refer to a role, such as {@code etcd.address}, or to one of its nodes.
   */
  private List<String> rolePlaceholders(List<Draft> drafts, String defaultRole) {
    List<String> names = new ArrayList<>();
    int nodesSoFar = 0;
    for (Draft draft : drafts) {
      Placeholders placeholders = parserWithoutRolePlaceholders(draft).placeholders();
      names.addAll(placeholders.namesForRole(draft.name, draft.fields.has("member")));
      int count =
          requestedNodeCount(draft, draft.name.equals(defaultRole))
              .orElse(Math.max(1, compose.instances(draft.services, OptionalInt.empty()).size()));
      Deployment.nodeNames(nodesSoFar + 1, count).stream()
          .flatMap(placeholders::namesForNode)
          .forEach(names::add);
      nodesSoFar += count;
    }
    return names;
  }

  private static ServerDescriptionParser parserWithoutRolePlaceholders(Draft draft) {
    return new ServerDescriptionParser(draft.fields, draft.services, List.of());
  }

  private List<Draft> drafts() {
    if (root.has(ComposeSelectionParser.NODES)) {
      throw root.error(
          ComposeSelectionParser.NODES, "and 'roles' exclude each other; move it into a role");
    }
    YamlFields rolesSection = root.section(KEY);
    List<Draft> drafts = new ArrayList<>();
    rolesSection.keys().forEach(name -> drafts.add(draft(rolesSection, name)));
    List<ComposeService> servicesInRoles =
        drafts.stream().flatMap(draft -> draft.services.stream()).toList();
    for (Draft draft : drafts) {
      if (draft.services.stream()
          .anyMatch(service -> Collections.frequency(servicesInRoles, service) > 1)) {
        throw draft.fields.error(
            ComposeSelectionParser.NODES, "has a service that is named twice; keep it in one role");
      }
    }
    for (String unselectedService : compose.unselectedServices(servicesInRoles)) {
      YamlFields helperFields = withOnlyKeys(root, HELPER_INHERITED_KEYS);
      if (rolesSection.has(unselectedService)) {
        throw rolesSection.error(
            unselectedService,
            "is also the name of a service that is in no role; add that to a role, or rename this"
                + " one");
      }
      drafts.add(
          new Draft(
              unselectedService,
              helperFields,
              NodeRole.Use.HELPER,
              compose.services(helperFields, unselectedService)));
    }
    return drafts;
  }

  private Draft draft(YamlFields rolesSection, String name) {
    if (!name.matches("[A-Za-z0-9][\\w.-]*") || List.of("env", "var", "kept").contains(name)) {
      throw rolesSection.error(name, "is not a name for a role; use letters, digits and -");
    }
    YamlFields roleFields = ownFields(rolesSection, name);
    Optional<String> joinedRole = roleFields.string(JOINS);
    if (joinedRole.isPresent()
        && (rolesSection.node(joinedRole.get()).isEmpty()
            || ownFields(rolesSection, joinedRole.get()).has(JOINS))) {
      throw roleFields.error(
          JOINS, "is '" + joinedRole.get() + "'; name the role whose spare nodes these are");
    }
    boolean hasNoFaults =
        roleFields.node(FaultCommandParser.KEY).map(YamlNode::text).orElse("").equals("none");
    boolean isHelper = roleFields.flag(ONCE) || hasNoFaults;
    YamlFields inherited = withOnlyKeys(root, isHelper ? HELPER_INHERITED_KEYS : SERVER_KEYS);
    NodeRole.Use use = isHelper ? NodeRole.Use.HELPER : NodeRole.Use.SERVER;
    if (joinedRole.isPresent()) {
      use = NodeRole.Use.SPARE;
      inherited =
          StoreVersionParser.merge(
              inherited, withOnlyKeys(ownFields(rolesSection, joinedRole.get()), SERVER_KEYS));
    }
    YamlFields merged = StoreVersionParser.merge(inherited, roleFields);
    return new Draft(name, merged, use, compose.services(merged, name));
  }

  /** A role's own, non-inherited keys. May be empty if a compose service has the role's name. */
  private static YamlFields ownFields(YamlFields rolesSection, String name) {
    YamlNode node = rolesSection.node(name).orElseThrow();
    boolean isBlank = node instanceof YamlNode.Scalar scalar && scalar.text().isEmpty();
    YamlFields fields =
        rolesSection.section(
            name, isBlank ? new YamlNode.Mapping(rolesSection.line(name), Map.of()) : node);
    fields.requireKnownKeys(Stream.concat(ROLE_ONLY_KEYS.stream(), SERVER_KEYS.stream()).toList());
    return fields;
  }

  private static YamlFields withOnlyKeys(YamlFields fields, List<String> keysToKeep) {
    Map<String, YamlNode.Entry> entries = new LinkedHashMap<>(fields.mapping().entries());
    entries.keySet().retainAll(keysToKeep);
    return new YamlFields(
        fields.file(),
        new YamlNode.Mapping(fields.mapping().line(), entries),
        fields.unknownKeyMessage());
  }

  /** The roles that clients talk to. */
  private List<String> clientRoles(List<Draft> drafts, List<String> roleNames) {
    List<String> listedRoles =
        StoreDescriptionParser.validatedNames(root, CLIENTS, "role", roleNames);
    List<String> serverRoles =
        drafts.stream().filter(draft -> draft.use == NodeRole.Use.SERVER).map(Draft::name).toList();
    if (serverRoles.isEmpty()) {
      throw root.error(KEY, "has no role of servers, only helpers; add one");
    }
    if (listedRoles.isEmpty() && serverRoles.size() > 1) {
      throw root.error(
          KEY,
          "needs 'clients', the role that clients talk to: one of "
              + String.join(", ", serverRoles));
    }
    if (drafts.stream()
        .anyMatch(draft -> draft.use == NodeRole.Use.SPARE && listedRoles.contains(draft.name))) {
      throw root.error(CLIENTS, "has a role of spare nodes; name the role that they join");
    }
    return listedRoles.isEmpty() ? serverRoles : listedRoles;
  }

  /**
   * Returns the node count of a role, if specified.
   *
   * @param isDefaultRole whether a plain {@code --nodes N} applies to this role
   */
  private OptionalInt requestedNodeCount(Draft draft, boolean isDefaultRole) {
    Optional<Attachment> attached = parserWithoutRolePlaceholders(draft).attachment();
    if (attached.isPresent() && !draft.name.isEmpty()) {
      return OptionalInt.of(attached.get().count());
    }
    Optional<String> countInFile =
        draft.fields.stringMatching(COUNT, "\\d{1,2}", "use a number up to " + NODES_MAX);
    Integer count = nodeCounts.get(draft.name);
    if (count == null && isDefaultRole) {
      count = nodeCounts.get(UNNAMED);
    }
    if (count == null && countInFile.isPresent()) {
      count = Integer.valueOf(countInFile.get());
    }
    if (draft.name.isEmpty() || count == null) {
      return OptionalInt.empty();
    }
    int minCount = draft.use == NodeRole.Use.SPARE ? 0 : 1;
    if (count < minCount || count > NODES_MAX) {
      throw new IllegalArgumentException(
          "%s: the role %s needs %d to %d nodes, not %d"
              .formatted(draft.fields.location(COUNT), draft.name, minCount, NODES_MAX, count));
    }
    return OptionalInt.of(count);
  }

  /**
   * Whether Minos can find the role's leader. That takes a {@code leads} request, or log patterns
   * under {@code events}, which apply only to the first role that clients talk to.
   */
  private boolean canFindLeader(Draft draft, List<String> clientRoles) {
    if (draft.use != NodeRole.Use.SERVER) {
      return false;
    }
    if (draft.fields.has("leads")) {
      return true;
    }
    return draft.name.equals(clientRoles.getFirst())
        && ServerLogFormatParser.parseFormat(root).filter(ServerLogFormat::hasRoles).isPresent();
  }

  private RoleDescription buildRole(
      Draft draft,
      NodeRole role,
      List<ComposeService> services,
      List<String> rolePlaceholders,
      List<String> roleNames) {
    YamlFields fields = draft.fields;
    ServerDescriptionParser serverParser =
        new ServerDescriptionParser(fields, draft.services, rolePlaceholders);
    Placeholders placeholders = serverParser.placeholders();
    boolean isJob =
        fields.flag(ONCE)
            || services.stream()
                .anyMatch(it -> compose.composeFile().orElseThrow().isAwaitedJob(it.name()));
    RoleDescription.Requests requests =
        new RoleDescription.Requests(
            readyRequest(fields, placeholders),
            context.requestParser().statusRequest(fields, "leads", placeholders.namesForServer()),
            context.requestParser().members(fields, placeholders),
            draft.use == NodeRole.Use.HELPER
                ? Map.of()
                : new FaultCommandParser(fields, placeholders.namesForServer()).faults());
    return new RoleDescription(
        role,
        fields,
        new RoleDescription.Startup(
            StoreDescriptionParser.validatedNames(fields, AFTER, "role", roleNames),
            fields.string(JOINS),
            isJob && draft.use == NodeRole.Use.HELPER,
            serverParser.attachment()),
        new StoreVersionParser(fields, context, services, rolePlaceholders).versions(),
        services,
        requests);
  }

  /**
   * Parses the {@code ready} request, which may also appear under {@code start}. It may use the
   * placeholders that list all members, to bootstrap the cluster.
   */
  private Optional<RequestDescription> readyRequest(YamlFields fields, Placeholders placeholders) {
    for (YamlFields start : fields.sections("start")) {
      start.requireKnownKeys(
          "within", "head-start", "ready", StoreVersionParser.INITIAL_VERSIONS_KEY);
      Optional<RequestDescription> ready =
          context
              .requestParser()
              .statusRequest(start, "ready", placeholders.namesForCommand(/* hasMembers= */ true));
      if (ready.isPresent()) {
        return ready;
      }
    }
    return context
        .requestParser()
        .statusRequest(fields, "ready", placeholders.namesForCommand(/* hasMembers= */ true));
  }

  /**
   * Parses the faults that a store description defines; each is a command, or a mapping with {@code
   * command} and optionally {@code proof}, {@code heal} and {@code crashes}.
   */
  private record FaultCommandParser(YamlFields root, List<String> knownPlaceholders) {
    static final String KEY = "faults";

    private static final String COMMAND = "command";

    /** The faults by name, in the order of the file. */
    Map<String, FaultCommand> faults() {
      Map<String, FaultCommand> faults = new LinkedHashMap<>();
      if (!root.has(KEY)) {
        return faults;
      }
      YamlFields section = root.section(KEY);
      for (String name : section.keys()) {
        Optional<String> nameError = CustomFaultType.whyInvalid(name);
        if (nameError.isPresent()) {
          throw section.error(name, nameError.get() + "; use another name for this fault");
        }
        faults.put(name, fault(section, name));
      }
      return faults;
    }

    private FaultCommand fault(YamlFields section, String name) {
      if (section.node(name).orElseThrow() instanceof YamlNode.Scalar) {
        TextTemplate command =
            Placeholders.optionalTemplate(section, name, knownPlaceholders).orElseThrow();
        return new FaultCommand(
            command,
            /* proof= */ Optional.empty(),
            /* heal= */ Optional.empty(),
            /* mayCrashServer= */ false);
      }
      YamlFields fields = section.section(name);
      fields.requireKnownKeys(COMMAND, "proof", "heal", "crashes");
      // Called only for its error, which shows an example if the command is missing.
      String unused = fields.requiredString(COMMAND, /* example= */ "./ctl " + name + " {id}");
      return new FaultCommand(
          Placeholders.optionalTemplate(fields, COMMAND, knownPlaceholders).orElseThrow(),
          Placeholders.optionalTemplate(fields, "proof", knownPlaceholders),
          Placeholders.optionalTemplate(fields, "heal", knownPlaceholders),
          fields.flag("crashes"));
    }
  }
}
