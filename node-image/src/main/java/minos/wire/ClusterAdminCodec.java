package minos.wire;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.client.ClusterAdminRequest;
import minos.client.ClusterView;
import minos.raft.MembershipChange;
import minos.raft.MembershipCodec;
import minos.raft.NodeId;

/** Encodes operators' requests and their answers. */
final class ClusterAdminCodec {
  private static final int MEMBERS = 1;
  private static final int CHANGE = 2;
  private static final int TRANSFER = 3;

  private ClusterAdminCodec() {}

  static void encode(ClusterAdminRequest wish, Encoder to) {
    switch (wish) {
      case ClusterAdminRequest.Members() -> to.octet(MEMBERS);
      case ClusterAdminRequest.Change(MembershipChange change) -> {
        addresses(change.voters(), to.octet(CHANGE));
        addresses(change.learners(), to);
        to.list(change.leaving(), id -> to.text(id.name()));
      }
      case ClusterAdminRequest.Transfer(Optional<NodeId> target) ->
          to.octet(TRANSFER).optionalText(target.map(NodeId::name));
    }
  }

  static ClusterAdminRequest decode(Decoder from) throws MalformedBytesException {
    int tag = from.octet();
    return switch (tag) {
      case MEMBERS -> new ClusterAdminRequest.Members();
      case CHANGE ->
          new ClusterAdminRequest.Change(
              new MembershipChange(addresses(from), addresses(from), names(from)));
      case TRANSFER -> new ClusterAdminRequest.Transfer(from.optionalText().map(NodeId::new));
      default -> throw from.malformed("unknown kind of cluster request: " + tag);
    };
  }

  static void addresses(Map<NodeId, String> addresses, Encoder to) {
    to.varint(addresses.size());
    addresses.forEach((id, address) -> to.text(id.name()).text(address));
  }

  private static SortedMap<NodeId, String> addresses(Decoder from) throws MalformedBytesException {
    int count = from.count();
    SortedMap<NodeId, String> addresses = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      addresses.put(new NodeId(from.text()), from.text());
    }
    return addresses;
  }

  private static SortedSet<NodeId> names(Decoder from) throws MalformedBytesException {
    return new TreeSet<>(from.list(ClusterAdminCodec::name));
  }

  static NodeId name(Decoder from) throws MalformedBytesException {
    return new NodeId(from.text());
  }

  static void encode(ClusterView view, Encoder to) {
    to.optionalText(view.leader().map(NodeId::name)).varint(view.term());
    MembershipCodec.encode(view.membership(), to);
  }

  static ClusterView view(Decoder from) throws MalformedBytesException {
    return new ClusterView(
        from.optionalText().map(NodeId::new), from.varint(), MembershipCodec.decode(from));
  }
}
