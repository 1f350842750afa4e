package minos.wire;

import java.util.Base64;
import java.util.List;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.raft.Entry;
import minos.raft.EntryId;
import minos.raft.Message;
import minos.raft.Payload;
import minos.raft.SnapshotChunk;
import minos.raft.SnapshotMetadata;

/** Encodes messages between servers. */
public final class MessageCodec {
  private static final int PRE_VOTE_REQUEST = 1;
  private static final int PRE_VOTE_REPLY = 2;
  private static final int VOTE_REQUEST = 3;
  private static final int VOTE_REPLY = 4;
  private static final int APPEND_REQUEST = 5;
  private static final int APPEND_REPLY = 6;
  private static final int INSTALL_REQUEST = 20;
  private static final int INSTALL_REPLY = 21;
  private static final int TIMEOUT_NOW = 7;
  private static final int READ_INDEX_REQUEST = 8;
  private static final int READ_INDEX_REPLY = 9;

  private static final int NO_OP = 0;
  private static final int COMMAND = 1;
  private static final int MEMBERSHIP = 2;

  private MessageCodec() {}

  public static void encode(Message message, Encoder to) {
    switch (message) {
      case Message.PreVoteRequest(long term, EntryId lastEntry) ->
          id(to.octet(PRE_VOTE_REQUEST).varint(term), lastEntry);
      case Message.PreVoteReply(long term, boolean granted) ->
          to.octet(PRE_VOTE_REPLY).varint(term).flag(granted);
      case Message.VoteRequest(long term, EntryId lastEntry, boolean byTransfer) ->
          id(to.octet(VOTE_REQUEST).varint(term), lastEntry).flag(byTransfer);
      case Message.VoteReply(long term, boolean granted) ->
          to.octet(VOTE_REPLY).varint(term).flag(granted);
      case Message.AppendRequest append -> {
        id(to.octet(APPEND_REQUEST).varint(append.term()), append.previous());
        to.varint(append.commitIndex()).varint(append.round());
        entries(append.entries(), to);
      }
      case Message.AppendReply(long term, boolean matched, long index, long round) ->
          to.octet(APPEND_REPLY).varint(term).flag(matched).varint(index).varint(round);
      case Message.InstallRequest(
              long term,
              SnapshotMetadata mark,
              SnapshotChunk chunk,
              long round) -> {
        SnapshotMetadataCodec.encode(mark, to.octet(INSTALL_REQUEST).varint(term));
        to.varint(chunk.offset()).blob(chunk.bytes().bytes()).flag(chunk.last());
        to.varint(chunk.checksum()).varint(round);
      }
      case Message.InstallReply(long term, EntryId snapshot, long nextOffset, long round) ->
          id(to.octet(INSTALL_REPLY).varint(term), snapshot).varint(nextOffset).varint(round);
      case Message.ReadIndexRequest(long term, long id) ->
          to.octet(READ_INDEX_REQUEST).varint(term).varint(id);
      case Message.ReadIndexReply(long term, long id, boolean granted, long index) ->
          to.octet(READ_INDEX_REPLY).varint(term).varint(id).flag(granted).varint(index);
      case Message.TimeoutNow(long term) -> to.octet(TIMEOUT_NOW).varint(term);
    }
  }

  /** Decodes one message. */
  public static Message decode(Decoder from) throws MalformedBytesException {
    int tag = from.octet();
    long term = from.varint();
    return switch (tag) {
      case PRE_VOTE_REQUEST -> new Message.PreVoteRequest(term, id(from));
      case PRE_VOTE_REPLY -> new Message.PreVoteReply(term, from.flag());
      case VOTE_REQUEST -> new Message.VoteRequest(term, id(from), from.flag());
      case VOTE_REPLY -> new Message.VoteReply(term, from.flag());
      case APPEND_REQUEST -> append(term, from);
      case APPEND_REPLY -> new Message.AppendReply(term, from.flag(), from.varint(), from.varint());
      case INSTALL_REQUEST ->
          new Message.InstallRequest(
              term, SnapshotMetadataCodec.decode(from), chunk(from), from.varint());
      case INSTALL_REPLY -> new Message.InstallReply(term, id(from), from.varint(), from.varint());
      case READ_INDEX_REQUEST -> new Message.ReadIndexRequest(term, from.varint());
      case READ_INDEX_REPLY ->
          new Message.ReadIndexReply(term, from.varint(), from.flag(), from.varint());
      case TIMEOUT_NOW -> new Message.TimeoutNow(term);
      default -> throw from.malformed("unknown kind of message: " + tag);
    };
  }

  /** Encodes a message as text, for networks that carry JSON. */
  public static String toBase64(Message message) {
    Encoder bytes = new Encoder();
    encode(message, bytes);
    return Base64.getEncoder().encodeToString(bytes.toBytes());
  }

  /**
   * @throws IllegalArgumentException with one line if the text is no message
   */
  public static Message fromBase64(String text) {
    try {
      return decode(new Decoder(Base64.getDecoder().decode(text)));
    } catch (MalformedBytesException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static Message append(long term, Decoder from) throws MalformedBytesException {
    EntryId previous = id(from);
    long commitIndex = from.varint();
    long round = from.varint();
    return new Message.AppendRequest(term, previous, entries(from), commitIndex, round);
  }

  private static SnapshotChunk chunk(Decoder from) throws MalformedBytesException {
    long offset = from.varint();
    Payload bytes = new Payload(from.blob());
    return new SnapshotChunk(offset, bytes, from.flag(), (int) from.varint());
  }

  static void entries(List<Entry> entries, Encoder to) {
    to.list(entries, entry -> entry(to, entry));
  }

  static List<Entry> entries(Decoder from) throws MalformedBytesException {
    return List.copyOf(from.list(MessageCodec::entry));
  }

  private static void entry(Encoder to, Entry entry) {
    int kind =
        switch (entry.kind()) {
          case NO_OP -> NO_OP;
          case COMMAND -> COMMAND;
          case MEMBERSHIP -> MEMBERSHIP;
        };
    id(to.octet(kind), entry.id()).blob(entry.payload().bytes());
  }

  private static Entry entry(Decoder from) throws MalformedBytesException {
    int tag = from.octet();
    Entry.Kind kind =
        switch (tag) {
          case NO_OP -> Entry.Kind.NO_OP;
          case COMMAND -> Entry.Kind.COMMAND;
          case MEMBERSHIP -> Entry.Kind.MEMBERSHIP;
          default -> throw from.malformed("unknown kind of entry: " + tag);
        };
    return new Entry(id(from), kind, new Payload(from.blob()));
  }

  private static Encoder id(Encoder to, EntryId id) {
    return to.varint(id.term()).varint(id.index());
  }

  private static EntryId id(Decoder from) throws MalformedBytesException {
    return new EntryId(from.varint(), from.varint());
  }
}
