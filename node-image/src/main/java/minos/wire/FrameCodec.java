package minos.wire;

import static minos.kv.StoreCodecs.COMMAND;
import static minos.kv.StoreCodecs.QUERY;
import static minos.kv.StoreCodecs.REPLY;

import java.util.Optional;
import minos.bytes.Codec;
import minos.bytes.CodecTable;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.bytes.RecordLayout;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.client.SubscriptionEnd;
import minos.raft.NodeId;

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

  /** The name of a server, or an empty string for none. */
  private static final Codec<Optional<NodeId>> OPTIONAL_NODE_ID =
      new Codec<>(
          Optional.class,
          (encoder, id) -> encoder.string(id.map(NodeId::name).orElse("")),
          FrameCodec::decodeOptionalNodeId);

  private static final Codec<Frame.Caller> CALLER =
      RecordLayout.of(Frame.Caller.class, "id incarnation address", AdminCodecs.NODE_ID);

  private static final CodecTable<ClientRequest> REQUESTS =
      new CodecTable<>(ClientRequest.class, "request", COMMAND, AdminCodecs.CLUSTER_REQUEST)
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
      new CodecTable<>(
              ClientResponse.class, "response", REPLY, OPTIONAL_NODE_ID, AdminCodecs.CLUSTER_VIEW)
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
              AdminCodecs.SERVER_REQUEST,
              AdminCodecs.SERVER_RESPONSE,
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
}
