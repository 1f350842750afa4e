package minos.wire;

import static minos.kv.StoreCodecs.COMMAND;
import static minos.kv.StoreCodecs.QUERY;
import static minos.kv.StoreCodecs.REPLY;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.bytes.RecordLayout;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.client.ClusterAdminRequest;
import minos.client.ClusterView;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.client.ServerAdminResponse.LogIndices;
import minos.client.SubscriptionEnd;
import minos.raft.MembershipChange;
import minos.raft.MembershipCodec;
import minos.raft.NodeId;
import minos.raft.Role;

/**
 * Encodes frames, without the length prefix. In the tables below, each {@code add} begins with the
 * tag byte that identifies a subtype. The tag of a request or response is also the tag of its
 * frame. The last argument, such as {@code "id command"}, lists the record's components in the
 * order of encoding.
 */
public final class FrameCodec {
  private static final int HELLO_TAG = 1;
  private static final int READ_TAG = 6;
  private static final int FOLLOWER_READ_TAG = 10;

  /** Identifies connections of this protocol and version. */
  private static final String PROTOCOL = "minos/1";

  private static final Codec<NodeId> NODE_ID = RecordLayout.of(NodeId.class, "name");

  private static final Codec<MembershipChange> CHANGE =
      RecordLayout.of(
          MembershipChange.class,
          "voters learners leaving",
          addressMap(SortedMap.class, TreeMap::new),
          nodeIdSet(SortedSet.class, TreeSet::new));

  private static final Codec<ClusterAdminRequest> CLUSTER_REQUEST =
      new CodecTable<>(ClusterAdminRequest.class, "cluster request", CHANGE, NODE_ID)
          .add(1, ClusterAdminRequest.Members.class, "")
          .add(2, ClusterAdminRequest.Change.class, "change")
          .add(3, ClusterAdminRequest.Transfer.class, "target")
          .build();

  private static final Codec<ClusterView> CLUSTER_VIEW =
      RecordLayout.of(ClusterView.class, "leader term membership", NODE_ID, MembershipCodec.CODEC);

  private static final Codec<Integer> ENTRY_LIMIT =
      new Codec<>(
          int.class,
          (encoder, max) -> encoder.varint(max),
          decoder -> Math.clamp(decoder.varint(), 0, Integer.MAX_VALUE));

  private static final Codec<ServerAdminRequest> SERVER_REQUEST =
      new CodecTable<>(ServerAdminRequest.class, "admin request", ENTRY_LIMIT)
          .add(1, ServerAdminRequest.Status.class, "")
          .add(2, ServerAdminRequest.Entries.class, "from max")
          .add(3, ServerAdminRequest.Detach.class, "")
          .add(4, ServerAdminRequest.Attach.class, "")
          .build();

  private static final Codec<ServerAdminResponse> SERVER_RESPONSE =
      new CodecTable<>(
              ServerAdminResponse.class,
              "admin response",
              NODE_ID,
              MessageCodec.ENTRY,
              new Codec<Role>(
                  Role.class,
                  (encoder, role) -> encoder.string(role.name()),
                  FrameCodec::decodeRole),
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

  /** The name of a server, or an empty string for none. */
  private static final Codec<Optional<NodeId>> OPTIONAL_NODE_ID =
      new Codec<>(
          Optional.class,
          (encoder, id) -> encoder.string(id.map(NodeId::name).orElse("")),
          FrameCodec::decodeOptionalNodeId);

  private static final Codec<Frame.Caller> CALLER =
      RecordLayout.of(Frame.Caller.class, "id incarnation address", NODE_ID);

  private static final CodecTable<ClientRequest> REQUESTS =
      new CodecTable<>(ClientRequest.class, "request", COMMAND, CLUSTER_REQUEST)
          .add(5, ClientRequest.Propose.class, "id command")
          .add(12, ClientRequest.Administer.class, "id wish")
          .addWriter(ClientRequest.Read.class, FrameCodec::encodeRead)
          .addReader(
              READ_TAG,
              decoder ->
                  new ClientRequest.Read(
                      decoder.varint(), QUERY.decode(decoder), /* anywhere= */ false))
          .addReader(
              FOLLOWER_READ_TAG,
              decoder ->
                  new ClientRequest.Read(
                      decoder.varint(), QUERY.decode(decoder), /* anywhere= */ true));

  private static final CodecTable<ClientResponse> RESPONSES =
      new CodecTable<>(ClientResponse.class, "response", REPLY, OPTIONAL_NODE_ID, CLUSTER_VIEW)
          .add(7, ClientResponse.Answered.class, "id reply")
          .add(8, ClientResponse.Rejected.class, "id leader")
          .add(9, ClientResponse.Indeterminate.class, "id leader")
          .add(11, ClientResponse.NoSpace.class, "id")
          .add(13, ClientResponse.Administered.class, "id cluster")
          .add(14, ClientResponse.Declined.class, "id why");

  private static final Codec<SubscriptionEnd> SUBSCRIPTION_END =
      new CodecTable<>(SubscriptionEnd.class, "subscription end")
          .add(1, SubscriptionEnd.Compacted.class, "first")
          .add(2, SubscriptionEnd.TooSlow.class, "next")
          .build();

  private static final Codec<Frame> FRAME =
      new CodecTable<>(
              Frame.class,
              "frame",
              MessageCodec.MESSAGE,
              MessageCodec.ENTRY,
              SERVER_REQUEST,
              SERVER_RESPONSE,
              SUBSCRIPTION_END)
          .addWriter(Frame.Hello.class, FrameCodec::encodeHello)
          .addReader(HELLO_TAG, FrameCodec::decodeHello)
          .add(2, Frame.Ping.class, "")
          .add(3, Frame.Pong.class, "")
          .add(4, Frame.Peer.class, "message")
          .addWrapper(Frame.Ask.class, Frame.Ask::new, Frame.Ask::request, REQUESTS)
          .addWrapper(Frame.Answer.class, Frame.Answer::new, Frame.Answer::response, RESPONSES)
          .add(20, Frame.Admin.class, "request")
          .add(21, Frame.AdminAnswer.class, "response")
          .add(22, Frame.Subscribe.class, "from")
          .add(23, Frame.Committed.class, "entries")
          .add(24, Frame.SubscriptionEnded.class, "why")
          .build();

  private FrameCodec() {}

  public static byte[] encode(Frame frame) {
    return FRAME.toBytes(frame);
  }

  /** Decodes exactly one frame; fails on trailing bytes. */
  public static Frame decode(byte[] bytes) throws MalformedBytesException {
    return FRAME.fromBytes(bytes);
  }

  private static Optional<NodeId> decodeOptionalNodeId(Decoder decoder)
      throws MalformedBytesException {
    String name = decoder.string();
    return name.isEmpty() ? Optional.empty() : Optional.of(new NodeId(name));
  }

  private static void encodeRead(Encoder encoder, ClientRequest.Read read) {
    encoder.octet(read.anywhere() ? FOLLOWER_READ_TAG : READ_TAG).varint(read.id());
    QUERY.encode(read.query(), encoder);
  }

  private static void encodeHello(Encoder encoder, Frame.Hello hello) {
    encoder.octet(HELLO_TAG).string(PROTOCOL);
    OPTIONAL_NODE_ID.encode(hello.to(), encoder);
    encoder
        .optional(hello.server(), caller -> CALLER.encode(caller, encoder))
        .string(hello.token());
  }

  private static Frame decodeHello(Decoder decoder) throws MalformedBytesException {
    String protocol = decoder.string();
    if (!protocol.equals(PROTOCOL)) {
      throw decoder.malformed("unknown protocol: " + protocol);
    }
    Optional<NodeId> receiver = OPTIONAL_NODE_ID.decode(decoder);
    Optional<Frame.Caller> server = decoder.optional(CALLER::decode);
    String token = decoder.string();
    return new Frame.Hello(server, receiver, token);
  }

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
