package minos.store;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import minos.cluster.Capability;
import minos.cluster.StoredFiles;
import minos.fault.Fault;
import minos.store.description.MembershipRequests;
import minos.store.description.MembershipRequests.Change;
import minos.store.description.RoleDescription;
import minos.store.description.StoreDescription;

/** The faults that are unavailable because a store description lacks the keys for them. */
record DescribedFaultLimits(StoreDescription store) {

  /** Corrects what a world lacks for any store: a fault is available if one role can have it. */
  Map<Capability, String> correct(Map<Capability, String> lacks) {
    List.of(
            Capability.MEMBERSHIP,
            Capability.MEMBER_ROLES,
            Capability.LEARNERS,
            Capability.TRANSFER,
            Capability.SPARES,
            Capability.CUSTOM_FAULTS,
            Capability.UPGRADE)
        .forEach(lacks::remove);
    List<Map<Capability, String>> ofRoles = store.hitRoles().stream().map(this::of).toList();
    ofRoles
        .getFirst()
        .forEach((capability, why) -> {
          if (ofRoles.stream().allMatch(each -> each.containsKey(capability))) {
            lacks.putIfAbsent(capability, why);
          }
        });
    return lacks;
  }

  /** Whether a role has the keys that only faults of this family need. */
  boolean describes(Fault.Family family) {
    Predicate<Capability> isDescribed =
        capability -> store.hitRoles().stream().anyMatch(role -> !of(role).containsKey(capability));
    return switch (family) {
      case DISK -> isDescribed.test(Capability.LOG_FILES);
      case MEMBERS -> isDescribed.test(Capability.MEMBERSHIP);
      case UPGRADE -> isDescribed.test(Capability.UPGRADE);
      case CUSTOM -> isDescribed.test(Capability.CUSTOM_FAULTS);
      case PARTITION, PACKETS, KILL, PAUSE, CLOCK, CRASH, WIPE, RESOURCES -> false;
    };
  }

  Map<Capability, String> of(RoleDescription role) {
    Map<Capability, String> lacks = new EnumMap<>(Capability.class);
    String who =
        store.source().file() + (store.hasRoles() ? ", in the role " + role.name() + "," : "");
    Optional<MembershipRequests> members = role.requests().members();
    if (members.map(MembershipRequests::areAutomatic).orElse(true)) {
      lacks.put(Capability.MEMBERSHIP, who + " defines no requests in 'members'");
    }
    Map.of(Change.ADD_LEARNER, Capability.LEARNERS, Change.TRANSFER, Capability.TRANSFER)
        .forEach((change, capability) -> {
          if (members.filter(it -> it.has(change)).isEmpty()) {
            lacks.put(capability, "%s defines no '%s' in 'members'".formatted(who, change.label()));
          }
        });
    if (members.isEmpty()) {
      lacks.put(
          Capability.WIPE,
          who + " does not define in 'members' how a server that lost its disk rejoins");
    }
    if (!store.promises().survivesEmptyDisk()) {
      lacks.put(Capability.WIPE_RESTART, who + " has no 'empty-disk: true' in 'promises'");
    }
    if (store.withSpares(role).size() == role.nodes().size()) {
      lacks.put(Capability.SPARES, who + " has no spare nodes; a role with 'joins' defines them");
    }
    if (role.requests().faults().isEmpty()) {
      lacks.put(Capability.CUSTOM_FAULTS, who + " defines no 'faults'");
    }
    if (!role.versions().areSeveral()) {
      lacks.put(Capability.UPGRADE, who + " defines no 'versions'");
    }
    Map.of(
            StoredFiles.Kind.LOG,
            Capability.LOG_FILES,
            StoredFiles.Kind.SNAPSHOT,
            Capability.SNAPSHOT_FILES)
        .forEach((kind, files) -> {
          if (!role.server().files().stored().containsKey(kind)) {
            lacks.put(files, "%s names no '%s' in 'files'".formatted(who, kind.label()));
          }
        });
    return lacks;
  }
}
