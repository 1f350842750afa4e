package minos.wire;

import java.util.List;
import java.util.Optional;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.client.ClientRequest;
import minos.client.ClientResponse;
import minos.client.ClusterAdminRequest;
import minos.client.ClusterView;
import minos.client.SubscriptionEnd;
import minos.kv.CommandCodec;
import minos.kv.QueryCodec;
import minos.kv.ReplyCodec;
import minos.kv.StateQuery;
import minos.raft.Entry;
import minos.raft.NodeId;

/** Encodes frames, without the length before them. */
public final class FrameCodec {
  private static final int HELLO = 1;
  private static final int PING = 2;
  private static final int PONG = 3;
  private static final int PEER = 4;
  private static final int PROPOSE = 5;
  private static final int READ = 6;
  private static final int ANSWERED = 7;
  private static final int REJECTED = 8;
  private static final int INDETERMINATE = 9;
  private static final int READ_ANYWHERE = 10;
  private static final int NO_SPACE = 11;
  private static final int ADMINISTER = 12;
  private static final int ADMINISTERED = 13;
  private static final int DECLINED = 14;
  private static final int ADMIN = 20;
  private static final int ADMIN_ANSWER = 21;
  private static final int SUBSCRIBE = 22;
  private static final int COMMITTED = 23;
  private static final int SUBSCRIPTION_ENDED = 24;

  /** Identifies connections of this protocol and version. */
  private static final String PROTOCOL = "minos/1";

  private FrameCodec() {}

  public static byte[] encode(Frame frame) {
    Encoder to = new Encoder();
    switch (frame) {
      case Frame.Hello(Optional<Frame.Caller> server, Optional<NodeId> name, String token) -> {
        to.octet(HELLO).text(PROTOCOL).text(name.map(NodeId::name).orElse(""));
        to.flag(server.isPresent());
        server.ifPresent(caller ->
            to.text(caller.id().name()).varint(caller.incarnation()).text(caller.address()));
        to.text(token);
      }
      case Frame.Ping() -> to.octet(PING);
      case Frame.Pong() -> to.octet(PONG);
      case Frame.Peer peer -> MessageCodec.encode(peer.message(), to.octet(PEER));
      case Frame.Ask ask -> request(to, ask.request());
      case Frame.Answer answer -> response(to, answer.response());
      case Frame.Admin admin -> ServerAdminCodec.encode(admin.request(), to.octet(ADMIN));
      case Frame.AdminAnswer answer ->
          ServerAdminCodec.encode(answer.response(), to.octet(ADMIN_ANSWER));
      case Frame.Subscribe(long from) -> to.octet(SUBSCRIBE).varint(from);
      case Frame.Committed(List<Entry> entries) ->
          MessageCodec.entries(entries, to.octet(COMMITTED));
      case Frame.SubscriptionEnded(SubscriptionEnd why) ->
          ServerAdminCodec.encode(why, to.octet(SUBSCRIPTION_ENDED));
    }
    return to.toBytes();
  }

  /** Decodes one frame; all bytes must belong to it. */
  public static Frame decode(byte[] bytes) throws MalformedBytesException {
    Decoder from = new Decoder(bytes);
    int tag = from.octet();
    Frame frame =
        switch (tag) {
          case HELLO -> hello(from);
          case PING -> new Frame.Ping();
          case PONG -> new Frame.Pong();
          case PEER -> new Frame.Peer(MessageCodec.decode(from));
          case PROPOSE, READ, READ_ANYWHERE, ADMINISTER -> new Frame.Ask(request(tag, from));
          case ANSWERED, ADMINISTERED, DECLINED, REJECTED, INDETERMINATE, NO_SPACE ->
              new Frame.Answer(response(tag, from));
          case ADMIN -> new Frame.Admin(ServerAdminCodec.request(from));
          case ADMIN_ANSWER -> new Frame.AdminAnswer(ServerAdminCodec.response(from));
          case SUBSCRIBE -> new Frame.Subscribe(from.varint());
          case COMMITTED -> new Frame.Committed(MessageCodec.entries(from));
          case SUBSCRIPTION_ENDED -> new Frame.SubscriptionEnded(ServerAdminCodec.end(from));
          default -> throw from.malformed("unknown kind of frame: " + tag);
        };
    from.requireEnd();
    return frame;
  }

  private static Frame hello(Decoder from) throws MalformedBytesException {
    String protocol = from.text();
    if (!protocol.equals(PROTOCOL)) {
      throw from.malformed("unknown protocol: " + protocol);
    }
    Optional<NodeId> to = name(from);
    Optional<Frame.Caller> caller =
        from.flag()
            ? Optional.of(new Frame.Caller(new NodeId(from.text()), from.varint(), from.text()))
            : Optional.empty();
    return new Frame.Hello(caller, to, from.text());
  }

  private static void request(Encoder to, ClientRequest request) {
    switch (request) {
      case ClientRequest.Propose propose ->
          CommandCodec.encode(propose.command(), to.octet(PROPOSE).varint(propose.id()));
      case ClientRequest.Read(long id, StateQuery query, boolean anywhere) ->
          QueryCodec.encode(query, to.octet(anywhere ? READ_ANYWHERE : READ).varint(id));
      case ClientRequest.Administer(long id, ClusterAdminRequest wish) ->
          ClusterAdminCodec.encode(wish, to.octet(ADMINISTER).varint(id));
    }
  }

  private static ClientRequest request(int tag, Decoder from) throws MalformedBytesException {
    long id = from.varint();
    return switch (tag) {
      case PROPOSE -> new ClientRequest.Propose(id, CommandCodec.decode(from));
      case ADMINISTER -> new ClientRequest.Administer(id, ClusterAdminCodec.decode(from));
      default -> new ClientRequest.Read(id, QueryCodec.decode(from), tag == READ_ANYWHERE);
    };
  }

  private static void response(Encoder to, ClientResponse response) {
    switch (response) {
      case ClientResponse.Answered answered ->
          ReplyCodec.encode(answered.reply(), to.octet(ANSWERED).varint(answered.id()));
      case ClientResponse.Administered(long id, ClusterView cluster) ->
          ClusterAdminCodec.encode(cluster, to.octet(ADMINISTERED).varint(id));
      case ClientResponse.Declined(long id, String why) -> to.octet(DECLINED).varint(id).text(why);
      case ClientResponse.Rejected rejected ->
          leader(to.octet(REJECTED).varint(rejected.id()), rejected.leader());
      case ClientResponse.NoSpace full -> to.octet(NO_SPACE).varint(full.id());
      case ClientResponse.Indeterminate lost ->
          leader(to.octet(INDETERMINATE).varint(lost.id()), lost.leader());
    }
  }

  private static ClientResponse response(int tag, Decoder from) throws MalformedBytesException {
    long id = from.varint();
    return switch (tag) {
      case ADMINISTERED -> new ClientResponse.Administered(id, ClusterAdminCodec.view(from));
      case DECLINED -> new ClientResponse.Declined(id, from.text());
      case REJECTED -> new ClientResponse.Rejected(id, name(from));
      case NO_SPACE -> new ClientResponse.NoSpace(id);
      case INDETERMINATE -> new ClientResponse.Indeterminate(id, name(from));
      default -> new ClientResponse.Answered(id, ReplyCodec.decode(from));
    };
  }

  private static void leader(Encoder to, Optional<NodeId> leader) {
    to.text(leader.map(NodeId::name).orElse(""));
  }

  private static Optional<NodeId> name(Decoder from) throws MalformedBytesException {
    String name = from.text();
    return name.isEmpty() ? Optional.empty() : Optional.of(new NodeId(name));
  }
}
