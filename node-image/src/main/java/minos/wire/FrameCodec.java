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

/** Encodes frames, without the length before them. */
public final class FrameCodec {
  private static final int HELLO = 1;
  private static final int READ = 6;
  private static final int READ_ANYWHERE = 10;

  /** Identifies connections of this protocol and version. */
  private static final String PROTOCOL = "minos/1";

  /** The name of a server, or an empty string for none. */
  private static final Codec<Optional<NodeId>> OPTIONAL_NODE_ID =
      new Codec<>(
          Optional.class,
          (to, id) -> to.string(id.map(NodeId::name).orElse("")),
          from -> Optional.of(from.string()).filter(name -> !name.isEmpty()).map(NodeId::new));

  private static final Codec<Frame.Caller> CALLER =
      RecordLayout.of(Frame.Caller.class, "id incarnation address", AdminCodecs.NODE_ID);

  private static final CodecTable<ClientRequest> REQUESTS =
      new CodecTable<>(ClientRequest.class, "request", COMMAND, AdminCodecs.CLUSTER_REQUEST)
          .kind(5, ClientRequest.Propose.class, "id command")
          .kind(12, ClientRequest.Administer.class, "id wish")
          .addWriter(ClientRequest.Read.class, FrameCodec::encodeRead)
          .addReader(READ, from -> new ClientRequest.Read(from.varint(), QUERY.decode(from), false))
          .addReader(
              READ_ANYWHERE,
              from -> new ClientRequest.Read(from.varint(), QUERY.decode(from), true));

  private static final CodecTable<ClientResponse> RESPONSES =
      new CodecTable<>(ClientResponse.class, "response", REPLY, OPTIONAL_NODE_ID, AdminCodecs.VIEW)
          .kind(7, ClientResponse.Answered.class, "id reply")
          .kind(8, ClientResponse.Rejected.class, "id leader")
          .kind(9, ClientResponse.Indeterminate.class, "id leader")
          .kind(11, ClientResponse.NoSpace.class, "id")
          .kind(13, ClientResponse.Administered.class, "id cluster")
          .kind(14, ClientResponse.Declined.class, "id why");

  private static final Codec<SubscriptionEnd> SUBSCRIPTION_END =
      new CodecTable<>(SubscriptionEnd.class, "subscription end")
          .kind(1, SubscriptionEnd.Compacted.class, "first")
          .kind(2, SubscriptionEnd.TooSlow.class, "next")
          .codec();

  private static final Codec<Frame> FRAME =
      new CodecTable<>(
              Frame.class,
              "frame",
              MessageCodec.MESSAGE,
              MessageCodec.ENTRY,
              AdminCodecs.SERVER_REQUEST,
              AdminCodecs.SERVER_RESPONSE,
              SUBSCRIPTION_END)
          .addWriter(Frame.Hello.class, FrameCodec::hello)
          .addReader(HELLO, FrameCodec::hello)
          .kind(2, Frame.Ping.class, "")
          .kind(3, Frame.Pong.class, "")
          .kind(4, Frame.Peer.class, "message")
          .wrapper(Frame.Ask.class, Frame.Ask::new, Frame.Ask::request, REQUESTS)
          .wrapper(Frame.Answer.class, Frame.Answer::new, Frame.Answer::response, RESPONSES)
          .kind(20, Frame.Admin.class, "request")
          .kind(21, Frame.AdminAnswer.class, "response")
          .kind(22, Frame.Subscribe.class, "from")
          .kind(23, Frame.Committed.class, "entries")
          .kind(24, Frame.SubscriptionEnded.class, "why")
          .codec();

  private FrameCodec() {}

  public static byte[] encode(Frame frame) {
    return FRAME.toBytes(frame);
  }

  /** Decodes one frame; all bytes must belong to it. */
  public static Frame decode(byte[] bytes) throws MalformedBytesException {
    return FRAME.fromBytes(bytes);
  }

  private static void encodeRead(Encoder to, ClientRequest.Read read) {
    QUERY.encode(read.query(), to.octet(read.anywhere() ? READ_ANYWHERE : READ).varint(read.id()));
  }

  private static void hello(Encoder to, Frame.Hello hello) {
    OPTIONAL_NODE_ID.encode(hello.to(), to.octet(HELLO).string(PROTOCOL));
    to.optional(hello.server(), caller -> CALLER.encode(caller, to)).string(hello.token());
  }

  private static Frame hello(Decoder from) throws MalformedBytesException {
    String protocol = from.string();
    if (!protocol.equals(PROTOCOL)) {
      throw from.malformed("unknown protocol: " + protocol);
    }
    Optional<NodeId> to = OPTIONAL_NODE_ID.decode(from);
    return new Frame.Hello(from.optional(CALLER::decode), to, from.string());
  }
}
