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
import minos.store.compose.ComposeService;
import minos.store.description.Attachment;
import minos.store.description.RoleDescription;
import minos.store.request.Placeholders;
import minos.store.request.RequestDescription;
import minos.text.ClosestMatch;
import minos.yaml.YamlFields;
import minos.yaml.YamlNode;

/**
 * Parses the roles of a store description; a file without {@code roles} has one without a name.
 *
 * @param counts numbers of nodes that the user has chosen, see {@link
 *     minos.cluster.StoreChoices#counts}
 */
record RoleParser(
    YamlFields root,
    DescriptionContext context,
    ComposeSelectionParser compose,
    Map<String, Integer> counts) {
  static final String KEY = "roles";
  static final String CLIENTS = "clients";

  /** The keys that the file or a role may have. */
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
  private static final List<String> OWN_KEYS =
      List.of(COUNT, AFTER, JOINS, ONCE, ComposeSelectionParser.NODES);

  /**
   * What a helper takes over from the top level; the other keys there are meant for the store's
   * servers.
   */
  private static final List<String> FOR_HELPERS = List.of("image", "build", "start");

  private static final int NODES_MAX = 99;

  /** A role with all keys that apply to it, whose nodes are not known yet. */
  private record Draft(
      String name, YamlFields keys, NodeRole.Use use, List<ComposeService> services) {}

  /**
   * @throws IllegalArgumentException if the chosen numbers do not fit the roles
   */
  List<RoleDescription> parse() {
    List<Draft> drafts =
        !root.has(KEY)
            ? List.of(new Draft("", root, NodeRole.Use.SERVER, compose.services(root, "")))
            : drafts();
    List<String> names = drafts.stream().map(Draft::name).filter(name -> !name.isEmpty()).toList();
    for (String name : counts.keySet()) {
      if (!name.isEmpty() && !names.contains(name)) {
        throw new IllegalArgumentException(
            "--nodes: %s: %s"
                .formatted(root.place(KEY), ClosestMatch.unknownMessage("role", name, names)));
      }
    }
    List<String> ofClients = clients(drafts, names);
    List<String> ofRoles = new ArrayList<>();
    int known = 0;
    for (Draft draft : names.isEmpty() ? List.<Draft>of() : drafts) {
      Placeholders places =
          new ServerDescriptionParser(draft.keys, draft.services, List.of()).placeholders();
      ofRoles.addAll(places.ofRole(draft.name, draft.keys.has("member")));
      int count =
          count(draft, draft.name.equals(ofClients.getFirst()))
              .orElse(Math.max(1, draft.services.size()));
      Deployment.nodeNames(known + 1, count).stream().flatMap(places::ofNode).forEach(ofRoles::add);
      known += count;
    }
    List<RoleDescription> roles = new ArrayList<>();
    int first = 1;
    for (Draft draft : drafts) {
      OptionalInt wanted = count(draft, draft.name.equals(ofClients.getFirst()));
      List<ComposeService> services = compose.instances(draft.services, wanted);
      int count = draft.services.isEmpty() ? wanted.orElse(1) : services.size();
      if (count < wanted.orElse(0) && !draft.name.isEmpty()) {
        throw new IllegalArgumentException(
            "%s: the role %s cannot have %d nodes, since its services have only %d"
                .formatted(
                    draft.keys.place(ComposeSelectionParser.NODES),
                    draft.name,
                    wanted.orElse(0),
                    count));
      }
      NodeRole role =
          new NodeRole(
              draft.name,
              draft.name.isEmpty() && services.isEmpty()
                  ? List.of()
                  : Deployment.nodeNames(first, count),
              draft.use,
              ofClients.contains(draft.name),
              hasLeader(draft, ofClients));
      roles.add(describe(draft, role, services, ofRoles, names));
      first += count;
    }
    return roles;
  }

  private List<Draft> drafts() {
    if (root.has(ComposeSelectionParser.NODES)) {
      throw root.error(
          ComposeSelectionParser.NODES, "and 'roles' exclude each other; move it into a role");
    }
    YamlFields all = root.part(KEY);
    List<Draft> drafts = new ArrayList<>();
    all.keys().forEach(name -> drafts.add(draft(all, name)));
    List<ComposeService> chosen =
        drafts.stream().flatMap(draft -> draft.services.stream()).toList();
    for (Draft draft : drafts) {
      if (draft.services.stream().anyMatch(service -> Collections.frequency(chosen, service) > 1)) {
        throw draft.keys.error(
            ComposeSelectionParser.NODES, "has a service that is named twice; keep it in one role");
      }
    }
    for (String other : compose.others(chosen)) {
      YamlFields keys = only(root, FOR_HELPERS);
      if (all.has(other)) {
        throw all.error(
            other,
            "is also the name of a service that is in no role; add that to a role, or rename this"
                + " one");
      }
      drafts.add(new Draft(other, keys, NodeRole.Use.HELPER, compose.services(keys, other)));
    }
    return drafts;
  }

  private Draft draft(YamlFields all, String name) {
    if (!name.matches("[A-Za-z0-9][\\w.-]*") || List.of("env", "var").contains(name)) {
      throw all.error(name, "is not a name for a role; use letters, digits and -");
    }
    YamlFields own = keys(all, name);
    Optional<String> joined = own.text(JOINS);
    if (joined.isPresent()
        && (all.node(joined.get()).isEmpty() || keys(all, joined.get()).has(JOINS))) {
      throw own.error(
          JOINS, "is '" + joined.get() + "'; name the role whose spare nodes these are");
    }
    boolean isHelper =
        own.flag(ONCE)
            || (own.node(FaultCommandParser.KEY).orElse(null) instanceof YamlNode.Scalar faults
                && faults.text().equals("none"));
    YamlFields outer = only(root, isHelper ? FOR_HELPERS : SERVER_KEYS);
    if (joined.isPresent()) {
      outer = StoreVersionParser.combined(outer, only(keys(all, joined.get()), SERVER_KEYS));
    }
    YamlFields keys = StoreVersionParser.combined(outer, own);
    return new Draft(
        name,
        keys,
        joined.isPresent()
            ? NodeRole.Use.SPARE
            : isHelper ? NodeRole.Use.HELPER : NodeRole.Use.SERVER,
        compose.services(keys, name));
  }

  /** The keys of a role itself; one that runs the service of its name needs none. */
  private static YamlFields keys(YamlFields all, String name) {
    YamlNode node = all.node(name).orElseThrow();
    YamlFields keys =
        all.part(
            name,
            node instanceof YamlNode.Scalar scalar && scalar.text().isEmpty()
                ? new YamlNode.Mapping(all.line(name), Map.of())
                : node);
    keys.requireKnownKeys(Stream.concat(OWN_KEYS.stream(), SERVER_KEYS.stream()).toList());
    return keys;
  }

  private static YamlFields only(YamlFields fields, List<String> wanted) {
    Map<String, YamlNode.Entry> keys = new LinkedHashMap<>(fields.mapping().keys());
    keys.keySet().retainAll(wanted);
    return new YamlFields(
        fields.file(), new YamlNode.Mapping(fields.mapping().line(), keys), fields.unknown());
  }

  /** The roles that clients talk to. */
  private List<String> clients(List<Draft> drafts, List<String> names) {
    List<String> named = StoreDescriptionParser.names(root, CLIENTS, "role", names);
    List<String> servers =
        drafts.stream().filter(draft -> draft.use == NodeRole.Use.SERVER).map(Draft::name).toList();
    if (servers.isEmpty()) {
      throw root.error(KEY, "has no role of servers, only helpers; add one");
    }
    if (named.isEmpty() && servers.size() > 1) {
      throw root.error(
          KEY,
          "needs 'clients', the role that clients talk to: one of " + String.join(", ", servers));
    }
    if (drafts.stream()
        .anyMatch(draft -> draft.use == NodeRole.Use.SPARE && named.contains(draft.name))) {
      throw root.error(CLIENTS, "has a role of spare nodes; name the role that they join");
    }
    return named.isEmpty() ? servers : named;
  }

  /**
   * @param isDefault whether a number without a role is meant for this one
   */
  private OptionalInt count(Draft draft, boolean isDefault) {
    Optional<Attachment> attached =
        new ServerDescriptionParser(draft.keys, draft.services, List.of()).attachment();
    if (attached.isPresent() && !draft.name.isEmpty()) {
      return OptionalInt.of(attached.get().count());
    }
    Optional<String> written =
        draft.keys.matching(COUNT, "\\d{1,2}", "use a number up to " + NODES_MAX);
    Optional<Integer> count =
        Optional.ofNullable(counts.get(draft.name))
            .or(() -> Optional.ofNullable(counts.get("")).filter(any -> isDefault))
            .or(() -> written.map(Integer::valueOf));
    if (draft.name.isEmpty() || count.isEmpty()) {
      return OptionalInt.empty();
    }
    int least = draft.use == NodeRole.Use.SPARE ? 0 : 1;
    if (count.get() < least || count.get() > NODES_MAX) {
      throw new IllegalArgumentException(
          "%s: the role %s needs %d to %d nodes, not %d"
              .formatted(draft.keys.place(COUNT), draft.name, least, NODES_MAX, count.get()));
    }
    return OptionalInt.of(count.get());
  }

  /** The lines of {@code events} are those of the first role that clients talk to. */
  private boolean hasLeader(Draft draft, List<String> ofClients) {
    return draft.use == NodeRole.Use.SERVER
        && (draft.keys.has("leads")
            || (draft.name.equals(ofClients.getFirst())
                && ServerLogFormatParser.format(root)
                    .filter(ServerLogFormat::hasRoles)
                    .isPresent()));
  }

  private RoleDescription describe(
      Draft draft,
      NodeRole role,
      List<ComposeService> services,
      List<String> ofRoles,
      List<String> names) {
    YamlFields keys = draft.keys;
    ServerDescriptionParser server = new ServerDescriptionParser(keys, draft.services, ofRoles);
    Placeholders places = server.placeholders();
    boolean isJob =
        keys.flag(ONCE)
            || services.stream()
                .anyMatch(it -> compose.compose().orElseThrow().isAwaitedJob(it.name()));
    RoleDescription.Requests requests =
        new RoleDescription.Requests(
            ready(keys, places),
            context.requests().question(keys, "leads", places.ofServer()),
            context.requests().members(keys, places),
            draft.use == NodeRole.Use.HELPER
                ? Map.of()
                : new FaultCommandParser(keys, places.ofServer()).faults());
    return new RoleDescription(
        role,
        keys,
        new RoleDescription.Start(
            StoreDescriptionParser.names(keys, AFTER, "role", names),
            keys.text(JOINS),
            isJob && draft.use == NodeRole.Use.HELPER,
            server.attachment()),
        new StoreVersionParser(keys, context, services, ofRoles).versions(),
        services,
        requests);
  }

  /**
   * The request {@code ready}, also below {@code start}; it may create the cluster of all members.
   */
  private Optional<RequestDescription> ready(YamlFields keys, Placeholders places) {
    for (YamlFields start : keys.parts("start")) {
      start.requireKnownKeys("within", "head-start", "ready", StoreVersionParser.AT_START);
      Optional<RequestDescription> ready =
          context.requests().question(start, "ready", places.ofCommand(true));
      if (ready.isPresent()) {
        return ready;
      }
    }
    return context.requests().question(keys, "ready", places.ofCommand(true));
  }
}
