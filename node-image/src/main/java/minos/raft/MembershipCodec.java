package minos.raft;

import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import minos.bytes.Codec;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;

/**
 * Encodes a membership for log entries of kind {@link Entry.Kind#MEMBERSHIP} and for snapshots:
 * name, role, address and incarnation of each server.
 */
public final class MembershipCodec {
  private static final int VOTER = 1;
  private static final int OUTGOING = 2;
  private static final int LEARNER = 4;

  /** For formats that contain a membership. */
  public static final Codec<Membership> CODEC =
      new Codec<>(Membership.class, MembershipCodec::write, MembershipCodec::read);

  private MembershipCodec() {}

  public static Payload encode(Membership membership) {
    return new Payload(CODEC.toBytes(membership));
  }

  private static void write(Encoder to, Membership membership) {
    to.varint(membership.members().size());
    for (var member : membership.members().entrySet()) {
      to.text(member.getKey().name()).octet(partsOf(member.getKey(), membership));
      to.text(member.getValue().address()).varint(member.getValue().incarnation());
    }
  }

  private static int partsOf(NodeId id, Membership membership) {
    return (membership.voters().contains(id) ? VOTER : 0)
        | (membership.outgoing().contains(id) ? OUTGOING : 0)
        | (membership.learners().contains(id) ? LEARNER : 0);
  }

  /** Decodes bytes that contain exactly one membership. */
  public static Membership decode(Payload payload) throws MalformedBytesException {
    return CODEC.fromBytes(payload.bytes());
  }

  private static Membership read(Decoder from) throws MalformedBytesException {
    int count = from.count();
    SortedMap<NodeId, Member> members = new TreeMap<>();
    SortedMap<NodeId, Integer> parts = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      NodeId id = new NodeId(from.text());
      parts.put(id, parts(from));
      if (members.put(id, new Member(from.text(), from.varint())) != null) {
        throw from.malformed("server " + id + " appears twice");
      }
    }
    SortedSet<NodeId> voters = those(parts, VOTER);
    if (voters.isEmpty() && count > 0) {
      throw from.malformed("no voters");
    }
    return new Membership(voters, those(parts, OUTGOING), those(parts, LEARNER), members);
  }

  private static int parts(Decoder from) throws MalformedBytesException {
    int parts = from.octet();
    if (parts == 0 || parts > LEARNER + OUTGOING || parts == LEARNER + VOTER) {
      throw from.malformed("unknown role of a member: " + parts);
    }
    return parts;
  }

  private static SortedSet<NodeId> those(Map<NodeId, Integer> parts, int part) {
    SortedSet<NodeId> those = new TreeSet<>(parts.keySet());
    those.removeIf(id -> (parts.getOrDefault(id, 0) & part) == 0);
    return those;
  }
}
