package minos.wire;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.client.SubscriptionEnd;
import minos.raft.Entry;
import minos.raft.NodeId;
import minos.raft.Role;

/** Encodes {@link ServerAdminRequest}s, their answers, and subscriptions. */
final class ServerAdminCodec {
  private static final int STATUS = 1;
  private static final int ENTRIES = 2;
  private static final int DETACH = 3;
  private static final int ATTACH = 4;
  private static final int DONE = 5;
  private static final int REFUSED = 6;

  private static final int COMPACTED = 1;
  private static final int TOO_SLOW = 2;

  private ServerAdminCodec() {}

  static void encode(ServerAdminRequest request, Encoder to) {
    switch (request) {
      case ServerAdminRequest.Status() -> to.octet(STATUS);
      case ServerAdminRequest.Entries(long from, int max) ->
          to.octet(ENTRIES).varint(from).varint(max);
      case ServerAdminRequest.Detach() -> to.octet(DETACH);
      case ServerAdminRequest.Attach() -> to.octet(ATTACH);
    }
  }

  static ServerAdminRequest request(Decoder from) throws MalformedBytesException {
    int tag = from.octet();
    return switch (tag) {
      case STATUS -> new ServerAdminRequest.Status();
      case ENTRIES ->
          new ServerAdminRequest.Entries(
              from.varint(), Math.clamp(from.varint(), 0, Integer.MAX_VALUE));
      case DETACH -> new ServerAdminRequest.Detach();
      case ATTACH -> new ServerAdminRequest.Attach();
      default -> throw from.malformed("unknown kind of admin request: " + tag);
    };
  }

  static void encode(ServerAdminResponse response, Encoder to) {
    switch (response) {
      case ServerAdminResponse.ServerStatus status -> encode(status, to.octet(STATUS));
      case ServerAdminResponse.LogEntries(long commitIndex, List<Entry> entries) ->
          MessageCodec.entries(entries, to.octet(ENTRIES).varint(commitIndex));
      case ServerAdminResponse.Done() -> to.octet(DONE);
      case ServerAdminResponse.Refused(String why) -> to.octet(REFUSED).text(why);
    }
  }

  static ServerAdminResponse response(Decoder from) throws MalformedBytesException {
    int tag = from.octet();
    return switch (tag) {
      case STATUS -> status(from);
      case ENTRIES -> new ServerAdminResponse.LogEntries(from.varint(), MessageCodec.entries(from));
      case DONE -> new ServerAdminResponse.Done();
      case REFUSED -> new ServerAdminResponse.Refused(from.text());
      default -> throw from.malformed("unknown kind of admin response: " + tag);
    };
  }

  private static void encode(ServerAdminResponse.ServerStatus status, Encoder to) {
    to.text(status.self().name())
        .varint(status.term())
        .text(status.role().name())
        .optionalText(status.leader().map(NodeId::name))
        .varint(status.log().firstIndex())
        .varint(status.log().commitIndex())
        .varint(status.log().appliedIndex())
        .varint(status.log().lastIndex())
        .flag(status.detached());
    ClusterAdminCodec.addresses(status.servers(), to);
    to.list(status.learners(), learner -> to.text(learner.name()));
  }

  private static ServerAdminResponse status(Decoder from) throws MalformedBytesException {
    NodeId self = new NodeId(from.text());
    long term = from.varint();
    Role role = role(from);
    Optional<NodeId> leader = from.optionalText().map(NodeId::new);
    var log =
        new ServerAdminResponse.LogIndices(
            from.varint(), from.varint(), from.varint(), from.varint());
    boolean detached = from.flag();
    int count = from.count();
    Map<NodeId, String> servers = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      servers.put(new NodeId(from.text()), from.text());
    }
    Set<NodeId> learners = new LinkedHashSet<>(from.list(ClusterAdminCodec::name));
    return new ServerAdminResponse.ServerStatus(
        self, term, role, leader, log, detached, servers, learners);
  }

  private static Role role(Decoder from) throws MalformedBytesException {
    String name = from.text();
    for (Role role : Role.values()) {
      if (role.name().equals(name)) {
        return role;
      }
    }
    throw from.malformed("unknown role");
  }

  static void encode(SubscriptionEnd end, Encoder to) {
    switch (end) {
      case SubscriptionEnd.Compacted(long first) -> to.octet(COMPACTED).varint(first);
      case SubscriptionEnd.TooSlow(long next) -> to.octet(TOO_SLOW).varint(next);
    }
  }

  static SubscriptionEnd end(Decoder from) throws MalformedBytesException {
    int tag = from.octet();
    return switch (tag) {
      case COMPACTED -> new SubscriptionEnd.Compacted(from.varint());
      case TOO_SLOW -> new SubscriptionEnd.TooSlow(from.varint());
      default -> throw from.malformed("unknown kind of subscription end: " + tag);
    };
  }
}
