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

/**
 * Codecs for admin requests (to the cluster or to one server) and their responses. In the tables
 * below, each {@code add} begins with the tag byte that identifies a subtype. A string such as
 * {@code "from max"} lists a record's components in the order of encoding.
 */
final class AdminCodecs {
  static final Codec<NodeId> NODE_ID = RecordLayout.of(NodeId.class, "name");

  private static final Codec<MembershipChange> CHANGE =
      RecordLayout.of(
          MembershipChange.class,
          "voters learners leaving",
          addressMap(SortedMap.class, TreeMap::new),
          nodeIdSet(SortedSet.class, TreeSet::new));

  static final Codec<ClusterAdminRequest> CLUSTER_REQUEST =
      new CodecTable<>(ClusterAdminRequest.class, "cluster request", CHANGE, NODE_ID)
          .add(1, ClusterAdminRequest.Members.class, "")
          .add(2, ClusterAdminRequest.Change.class, "change")
          .add(3, ClusterAdminRequest.Transfer.class, "target")
          .build();

  static final Codec<ClusterView> CLUSTER_VIEW =
      RecordLayout.of(ClusterView.class, "leader term membership", NODE_ID, MembershipCodec.CODEC);

  private static final Codec<Integer> ENTRY_LIMIT =
      new Codec<>(
          int.class,
          (encoder, max) -> encoder.varint(max),
          decoder -> Math.clamp(decoder.varint(), 0, Integer.MAX_VALUE));

  static final Codec<ServerAdminRequest> SERVER_REQUEST =
      new CodecTable<>(ServerAdminRequest.class, "admin request", ENTRY_LIMIT)
          .add(1, ServerAdminRequest.Status.class, "")
          .add(2, ServerAdminRequest.Entries.class, "from max")
          .add(3, ServerAdminRequest.Detach.class, "")
          .add(4, ServerAdminRequest.Attach.class, "")
          .build();

  static final Codec<ServerAdminResponse> SERVER_RESPONSE =
      new CodecTable<>(
              ServerAdminResponse.class,
              "admin response",
              NODE_ID,
              MessageCodec.ENTRY,
              new Codec<Role>(
                  Role.class,
                  (encoder, role) -> encoder.string(role.name()),
                  AdminCodecs::decodeRole),
              RecordLayout.of(LogIndices.class, "firstIndex commitIndex appliedIndex lastIndex"),
              addressMap(Map.class, LinkedHashMap::new),
              nodeIdSet(Set.class, LinkedHashSet::new))
          .add(
              1,
              ServerAdminResponse.ServerStatus.class,
              "self term role leader log detached servers learners")
          .add(2, ServerAdminResponse.LogEntries.class, "commitIndex entries")
          .add(5, ServerAdminResponse.Done.class, "")
          .add(6, ServerAdminResponse.Refused.class, "why")
          .build();

  private AdminCodecs() {}

  private static Codec<Map<NodeId, String>> addressMap(
      Class<?> type, Supplier<Map<NodeId, String>> newMap) {
    return new Codec<>(
        type,
        (encoder, map) ->
            encoder.list(
                map.entrySet(),
                server -> encoder.string(server.getKey().name()).string(server.getValue())),
        decoder -> {
          Map<NodeId, String> map = newMap.get();
          for (int remaining = decoder.readCount(); remaining > 0; remaining--) {
            map.put(NODE_ID.decode(decoder), decoder.string());
          }
          return map;
        });
  }

  private static Codec<Set<NodeId>> nodeIdSet(
      Class<?> type, Function<List<NodeId>, Set<NodeId>> newSet) {
    return new Codec<>(
        type,
        (encoder, ids) -> encoder.list(ids, id -> encoder.string(id.name())),
        decoder -> newSet.apply(decoder.list(NODE_ID::decode)));
  }

  private static Role decodeRole(Decoder decoder) throws MalformedBytesException {
    String name = decoder.string();
    for (Role role : Role.values()) {
      if (role.name().equals(name)) {
        return role;
      }
    }
    throw decoder.malformed("unknown role");
  }
}
