package minos.wire;

import java.util.List;
import java.util.Optional;
import minos.client.ClientResponse;
import minos.client.ServerAdminResponse;
import minos.kv.Reply;
import minos.raft.Entry;
import minos.raft.Message;

/** Estimates how much memory a queued frame uses. */
public final class FrameSizeEstimate {
  private static final int OVERHEAD_BYTES = 64;

  private FrameSizeEstimate() {}

  /** Estimates the memory of a frame, in bytes. */
  public static long bytes(Frame frame) {
    return switch (frame) {
      case Frame.Peer(Message.InstallRequest install) ->
          OVERHEAD_BYTES + install.chunk().bytes().size();
      case Frame.Peer(Message.AppendRequest append) ->
          OVERHEAD_BYTES + entriesBytes(append.entries());
      case Frame.Answer(ClientResponse.Answered(long id, Reply reply)) ->
          OVERHEAD_BYTES + bytes(reply);
      case Frame.Hello h -> OVERHEAD_BYTES;
      case Frame.Ping p -> OVERHEAD_BYTES;
      case Frame.Pong p -> OVERHEAD_BYTES;
      case Frame.Peer p -> OVERHEAD_BYTES;
      // Mostly strings, which take two bytes in memory per encoded byte.
      case Frame.Ask a -> OVERHEAD_BYTES + 2L * FrameCodec.encode(a).length;
      case Frame.Answer a -> OVERHEAD_BYTES;
      case Frame.Committed(List<Entry> entries) -> OVERHEAD_BYTES + entriesBytes(entries);
      case Frame.AdminAnswer(
              ServerAdminResponse.LogEntries(long commitIndex, List<Entry> entries)) ->
          OVERHEAD_BYTES + entriesBytes(entries);
      case Frame.Admin a -> OVERHEAD_BYTES;
      case Frame.AdminAnswer a -> OVERHEAD_BYTES;
      case Frame.Subscribe s -> OVERHEAD_BYTES;
      case Frame.SubscriptionEnded s -> OVERHEAD_BYTES;
    };
  }

  private static long entriesBytes(List<Entry> entries) {
    long bytes = 0;
    for (Entry entry : entries) {
      bytes += OVERHEAD_BYTES + entry.payload().size();
    }
    return bytes;
  }

  /** Estimates the memory of a reply; 0 for the kinds that are always small. */
  private static long bytes(Reply reply) {
    return switch (reply) {
      case Reply.Value(Optional<String> value) -> value.map(FrameSizeEstimate::bytes).orElse(0L);
      case Reply.Values(List<String> values) -> bytes(values);
      case Reply.Reads(List<List<String>> lists) ->
          lists.stream().mapToLong(FrameSizeEstimate::bytes).sum();
      case Reply.SessionOpened r -> 0;
      case Reply.NoSession r -> 0;
      case Reply.WrongKind r -> 0;
      case Reply.NoQueue r -> 0;
      case Reply.Done r -> 0;
      case Reply.Swapped r -> 0;
      case Reply.Amount r -> 0;
      case Reply.Changed r -> 0;
      case Reply.Found r -> 0;
      case Reply.QueueId r -> 0;
      case Reply.Acquired r -> 0;
      case Reply.Held r -> 0;
      case Reply.Holder r -> 0;
    };
  }

  private static long bytes(List<String> strings) {
    return OVERHEAD_BYTES + strings.stream().mapToLong(FrameSizeEstimate::bytes).sum();
  }

  private static long bytes(String string) {
    return OVERHEAD_BYTES + 2L * string.length();
  }
}
