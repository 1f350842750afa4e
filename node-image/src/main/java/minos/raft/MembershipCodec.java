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
 * name, role, address and incarnation (the id of its disk) of each server.
 */
public final class MembershipCodec {
  // The bits of a server's roles. OUTGOING is a voter of the old configuration during a change.
  private static final int VOTER = 1;
  private static final int OUTGOING = 2;
  private static final int LEARNER = 4;

  public static final Codec<Membership> CODEC =
      new Codec<>(Membership.class, MembershipCodec::write, MembershipCodec::read);

  private MembershipCodec() {}

  public static Payload encode(Membership membership) {
    return new Payload(CODEC.toBytes(membership));
  }

  private static void write(Encoder encoder, Membership membership) {
    encoder.varint(membership.members().size());
    for (var member : membership.members().entrySet()) {
      encoder.string(member.getKey().name()).octet(roleBitsOf(member.getKey(), membership));
      encoder.string(member.getValue().address()).varint(member.getValue().incarnation());
    }
  }

  private static int roleBitsOf(NodeId id, Membership membership) {
    return (membership.voters().contains(id) ? VOTER : 0)
        | (membership.outgoing().contains(id) ? OUTGOING : 0)
        | (membership.learners().contains(id) ? LEARNER : 0);
  }

  /** Decodes bytes that contain exactly one membership. */
  public static Membership decode(Payload payload) throws MalformedBytesException {
    return CODEC.fromBytes(payload.bytes());
  }

  private static Membership read(Decoder decoder) throws MalformedBytesException {
    int count = decoder.readCount();
    SortedMap<NodeId, Member> members = new TreeMap<>();
    SortedMap<NodeId, Integer> roleBits = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      NodeId id = new NodeId(decoder.string());
      roleBits.put(id, readRoleBits(decoder));
      String address = decoder.string();
      long incarnation = decoder.varint();
      Member duplicate = members.put(id, new Member(address, incarnation));
      if (duplicate != null) {
        throw decoder.malformed("server " + id + " appears twice");
      }
    }
    SortedSet<NodeId> voters = serversWithRole(roleBits, VOTER);
    if (voters.isEmpty() && count > 0) {
      throw decoder.malformed("no voters");
    }
    return new Membership(
        voters, serversWithRole(roleBits, OUTGOING), serversWithRole(roleBits, LEARNER), members);
  }

  private static int readRoleBits(Decoder decoder) throws MalformedBytesException {
    int roleBits = decoder.octet();
    boolean hasUnknownBits = roleBits > (VOTER | OUTGOING | LEARNER);
    boolean isVoterAndLearner = (roleBits & VOTER) != 0 && (roleBits & LEARNER) != 0;
    if (roleBits == 0 || hasUnknownBits || isVoterAndLearner) {
      throw decoder.malformed("unknown role of a member: " + roleBits);
    }
    return roleBits;
  }

  private static SortedSet<NodeId> serversWithRole(Map<NodeId, Integer> roleBits, int roleBit) {
    SortedSet<NodeId> serversWithRole = new TreeSet<>(roleBits.keySet());
    serversWithRole.removeIf(id -> (roleBits.getOrDefault(id, 0) & roleBit) == 0);
    return serversWithRole;
  }
}
