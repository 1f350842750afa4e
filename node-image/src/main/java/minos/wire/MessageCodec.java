package minos.wire;

import java.util.Base64;
import minos.bytes.Codec;
import minos.bytes.CodecTable;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.bytes.RecordLayout;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.MembershipCodec;
import minos.raft.Message;
import minos.raft.Payload;
import minos.raft.SnapshotChunk;
import minos.raft.SnapshotMetadata;

/** Encodes messages between servers, and the parts that they share with other formats. */
public final class MessageCodec {
  private static final Codec<EntryId> ID = RecordLayout.of(EntryId.class, "term index");

  private static final Codec<Payload> PAYLOAD =
      new Codec<>(Payload.class, (to, it) -> to.blob(it.bytes()), from -> new Payload(from.blob()));

  private static final Codec<Entry.Kind> KIND =
      new Codec<>(Entry.Kind.class, (to, kind) -> to.octet(numberOf(kind)), MessageCodec::kind);

  static final Codec<Entry> ENTRY =
      RecordLayout.of(Entry.class, "kind id payload", KIND, ID, PAYLOAD);

  /** The metadata of a snapshot, in messages and in snapshot files. */
  public static final Codec<SnapshotMetadata> SNAPSHOT_METADATA =
      new Codec<>(SnapshotMetadata.class, MessageCodec::metadata, MessageCodec::metadata);

  private static final Codec<Integer> CHECKSUM =
      new Codec<>(int.class, (to, sum) -> to.varint(sum), from -> (int) from.varint());

  private static final Codec<SnapshotChunk> CHUNK =
      RecordLayout.of(SnapshotChunk.class, "offset bytes last checksum", PAYLOAD, CHECKSUM);

  static final Codec<Message> MESSAGE =
      new CodecTable<>(Message.class, "message", ID, ENTRY, SNAPSHOT_METADATA, CHUNK)
          .kind(1, Message.PreVoteRequest.class, "term lastEntry")
          .kind(2, Message.PreVoteReply.class, "term granted")
          .kind(3, Message.VoteRequest.class, "term lastEntry byTransfer")
          .kind(4, Message.VoteReply.class, "term granted")
          .kind(5, Message.AppendRequest.class, "term previous commitIndex round entries")
          .kind(6, Message.AppendReply.class, "term matched index round")
          .kind(7, Message.TimeoutNow.class, "term")
          .kind(8, Message.ReadIndexRequest.class, "term id")
          .kind(9, Message.ReadIndexReply.class, "term id granted index")
          .kind(20, Message.InstallRequest.class, "term mark chunk round")
          .kind(21, Message.InstallReply.class, "term snapshot nextOffset round")
          .codec();

  private MessageCodec() {}

  /** Encodes a message as text, for networks that carry JSON. */
  public static String toBase64(Message message) {
    return Base64.getEncoder().encodeToString(MESSAGE.toBytes(message));
  }

  /**
   * Decodes a message from base64.
   *
   * @throws IllegalArgumentException with a one-line reason if the string is not a valid message
   */
  public static Message fromBase64(String text) {
    try {
      return MESSAGE.decode(new Decoder(Base64.getDecoder().decode(text)));
    } catch (MalformedBytesException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static int numberOf(Entry.Kind kind) {
    return switch (kind) {
      case NO_OP -> 0;
      case COMMAND -> 1;
      case MEMBERSHIP -> 2;
    };
  }

  private static Entry.Kind kind(Decoder from) throws MalformedBytesException {
    int number = from.octet();
    for (Entry.Kind kind : Entry.Kind.values()) {
      if (numberOf(kind) == number) {
        return kind;
      }
    }
    throw from.malformed("unknown kind of entry: " + number);
  }

  private static void metadata(Encoder to, SnapshotMetadata metadata) {
    ID.encode(metadata.last(), to);
    MembershipCodec.CODEC.encode(metadata.membership(), to);
  }

  private static SnapshotMetadata metadata(Decoder from) throws MalformedBytesException {
    EntryId last = ID.decode(from);
    Membership membership = MembershipCodec.CODEC.decode(from);
    if (last.index() < 1) {
      throw from.malformed("snapshot without a last entry");
    }
    return new SnapshotMetadata(last, membership);
  }
}
