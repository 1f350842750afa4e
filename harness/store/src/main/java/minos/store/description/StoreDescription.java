package minos.store.description;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.anomaly.Isolation;
import minos.cluster.NodeRole;
import minos.cluster.Roles;
import minos.cluster.StoreProfile;
import minos.history.Op;
import minos.quarantine.Quarantine;
import minos.untested.NotTested;

/**
 * Describes a store: how to start its servers, and how to read and write.
 *
 * @param name the name of the store in reports
 * @param roles the kinds of servers, in node order; a single unnamed role if all servers are alike
 * @param promises the guarantees to check
 * @param profile the settings that runs and checkers need
 * @param failoverTime how long the store may be unavailable after losing its leader
 * @param unusedParts the parts of a compose file that a run does not use
 */
public record StoreDescription(
    Source source,
    String name,
    List<RoleDescription> roles,
    StoreClients clients,
    Promises promises,
    List<SetupStep> setup,
    StoreProfile profile,
    Duration failoverTime,
    List<NotTested> unusedParts,
    SuiteSettings suiteSettings) {

  /** The prefix of a comment with a question that {@code minos init} could not answer. */
  public static final String OPEN_QUESTION_PREFIX = "OPEN: ";

  /**
   * The settings used only by suites.
   *
   * @param variedVariables the values of the variables that are marked with {@code vary}
   */
  public record SuiteSettings(
      List<Quarantine> quarantine, Map<String, List<String>> variedVariables) {
    public static final SuiteSettings NONE = new SuiteSettings(List.of(), Map.of());
  }

  /**
   * Where a description came from.
   *
   * @param file the path of the description, as the user gave it
   * @param text the whole file
   * @param folder the working directory of its commands
   * @param variables the values of its variables, which are substituted everywhere
   */
  public record Source(String file, String text, Path folder, Map<String, String> variables) {}

  public Isolation isolation() {
    return promises.isolation();
  }

  public Roles nodeRoles() {
    return new Roles(roles.stream().map(RoleDescription::nodeRole).toList());
  }

  /** Whether the description names its roles, instead of having a single unnamed one. */
  public boolean hasNamedRoles() {
    return !roles.getFirst().name().isEmpty();
  }

  /**
   * Where the first role's servers are already running; empty if Minos starts them. The other roles
   * are attached in the same way as the first.
   */
  public Optional<Attachment> attachment() {
    return roles.getFirst().startup().attached();
  }

  /**
   * Why an operation could touch existing data in a store that Minos did not start; empty if it is
   * safe.
   */
  public Optional<String> whyUnsafe(Op op) {
    if (attachment().isEmpty()) {
      return Optional.empty();
    }
    Optional<String> reason =
        op.f().equals("compact")
            ? Optional.of("it compacts the whole store")
            : clients.whyKeyNotSent(op);
    return reason.map(why -> why + ", so it could touch the data of others in the attached store");
  }

  /**
   * A copy with the given nodes. A description with roles already has its nodes, and is returned
   * unchanged.
   */
  public StoreDescription withNodes(List<String> nodes) {
    return hasNamedRoles() ? this : withRoles(List.of(roles.getFirst().withNodes(nodes)));
  }

  public RoleDescription role(String name) {
    return roles.stream().filter(role -> role.name().equals(name)).findFirst().orElseThrow();
  }

  public RoleDescription roleOf(String node) {
    return hasNamedRoles() ? role(nodeRoles().roleOf(node).name()) : roles.getFirst();
  }

  /** The role whose leader a run tracks; see {@link Roles#mainRole}. */
  public RoleDescription mainRole() {
    return role(nodeRoles().mainRole().name());
  }

  /** The roles that faults hit. */
  public List<RoleDescription> faultTargetRoles() {
    return roles.stream()
        .filter(role -> !hasNamedRoles() || role.nodeRole().isFaultTarget())
        .toList();
  }

  /** The nodes of a role, and then its spares, which start only when a fault adds them. */
  public List<String> nodesAndSpares(RoleDescription role) {
    return Stream.concat(
            Stream.of(role),
            roles.stream()
                .filter(other -> other.startup().spareFor().equals(Optional.of(role.name()))))
        .flatMap(each -> each.nodes().stream())
        .toList();
  }

  /** Whether the servers are configured to form a cluster. */
  public boolean hasPeers() {
    if (hasNamedRoles()) {
      return nodeRoles().nodeCount() > 1;
    }
    return mainRole().hasPeers()
        || setup.stream()
            .flatMap(step -> step.request().request().templates().stream())
            .anyMatch(mainRole().server()::refersToPeers);
  }

  /**
   * A copy in which all roles use the given image, except helpers, which faults never hit;
   * unchanged for an empty name.
   */
  public StoreDescription withImage(String imageName) {
    if (imageName.isEmpty()) {
      return this;
    }
    StoreImage chosen =
        new StoreImage(imageName, /* build= */ Optional.empty(), "--image " + imageName);
    return withRoles(
        roles.stream()
            .map(role ->
                role.nodeRole().use() == NodeRole.Use.HELPER ? role : role.withImage(chosen))
            .toList());
  }

  private StoreDescription withRoles(List<RoleDescription> newRoles) {
    return new StoreDescription(
        source,
        name,
        newRoles,
        clients,
        promises,
        setup,
        profile,
        failoverTime,
        unusedParts,
        suiteSettings);
  }
}
