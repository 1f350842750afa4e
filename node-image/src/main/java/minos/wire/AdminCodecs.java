package minos.wire;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import minos.bytes.Codec;
import minos.bytes.CodecTable;
import minos.bytes.Decoder;
import minos.bytes.MalformedBytesException;
import minos.bytes.RecordLayout;
import minos.client.ClusterAdminRequest;
import minos.client.ClusterView;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.client.ServerAdminResponse.LogIndices;
import minos.raft.MembershipChange;
import minos.raft.MembershipCodec;
import minos.raft.NodeId;
import minos.raft.Role;

/** The formats of operators' requests, to the cluster and to one server, and of their answers. */
final class AdminCodecs {
  static final Codec<NodeId> NODE_ID = RecordLayout.of(NodeId.class, "name");

  private static final Codec<MembershipChange> CHANGE =
      RecordLayout.of(
          MembershipChange.class,
          "voters learners leaving",
          addresses(SortedMap.class, TreeMap::new),
          names(SortedSet.class, TreeSet::new));

  static final Codec<ClusterAdminRequest> CLUSTER_REQUEST =
      new CodecTable<>(ClusterAdminRequest.class, "cluster request", CHANGE, NODE_ID)
          .kind(1, ClusterAdminRequest.Members.class, "")
          .kind(2, ClusterAdminRequest.Change.class, "change")
          .kind(3, ClusterAdminRequest.Transfer.class, "target")
          .codec();

  static final Codec<ClusterView> VIEW =
      RecordLayout.of(ClusterView.class, "leader term membership", NODE_ID, MembershipCodec.CODEC);

  private static final Codec<Integer> LIMIT =
      new Codec<>(
          int.class,
          (to, max) -> to.varint(max),
          from -> Math.clamp(from.varint(), 0, Integer.MAX_VALUE));

  static final Codec<ServerAdminRequest> SERVER_REQUEST =
      new CodecTable<>(ServerAdminRequest.class, "admin request", LIMIT)
          .kind(1, ServerAdminRequest.Status.class, "")
          .kind(2, ServerAdminRequest.Entries.class, "from max")
          .kind(3, ServerAdminRequest.Detach.class, "")
          .kind(4, ServerAdminRequest.Attach.class, "")
          .codec();

  static final Codec<ServerAdminResponse> SERVER_RESPONSE =
      new CodecTable<>(
              ServerAdminResponse.class,
              "admin response",
              NODE_ID,
              MessageCodec.ENTRY,
              new Codec<Role>(Role.class, (to, role) -> to.string(role.name()), AdminCodecs::role),
              RecordLayout.of(LogIndices.class, "firstIndex commitIndex appliedIndex lastIndex"),
              addresses(Map.class, LinkedHashMap::new),
              names(Set.class, LinkedHashSet::new))
          .kind(
              1,
              ServerAdminResponse.ServerStatus.class,
              "self term role leader log detached servers learners")
          .kind(2, ServerAdminResponse.LogEntries.class, "commitIndex entries")
          .kind(5, ServerAdminResponse.Done.class, "")
          .kind(6, ServerAdminResponse.Refused.class, "why")
          .codec();

  private AdminCodecs() {}

  private static Codec<Map<NodeId, String>> addresses(
      Class<?> type, Supplier<Map<NodeId, String>> empty) {
    return new Codec<>(
        type,
        (to, all) ->
            to.list(all.entrySet(), it -> to.string(it.getKey().name()).string(it.getValue())),
        from -> {
          Map<NodeId, String> all = empty.get();
          for (int left = from.count(); left > 0; left--) {
            all.put(NODE_ID.decode(from), from.string());
          }
          return all;
        });
  }

  private static Codec<Set<NodeId>> names(
      Class<?> type, Function<List<NodeId>, Set<NodeId>> collect) {
    return new Codec<>(
        type,
        (to, all) -> to.list(all, id -> to.string(id.name())),
        from -> collect.apply(from.list(NODE_ID::decode)));
  }

  private static Role role(Decoder from) throws MalformedBytesException {
    String name = from.string();
    for (Role role : Role.values()) {
      if (role.name().equals(name)) {
        return role;
      }
    }
    throw from.malformed("unknown role");
  }
}
