package minos.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * Handles AppendEntries on a follower (Raft paper, figure 2, receiver implementation). A follower
 * acknowledges only entries that are on its disk.
 */
record AppendEntriesHandler(ServerState server, RaftRules rules) {
  /** The result of {@link #onRequest} if the logs do not match. */
  private static final long REJECTED = -1;

  /**
   * Rejects a stale leader's request. The reply has the current term. It does not echo the
   * request's heartbeat round, so it cannot confirm a read.
   */
  void rejectStale(NodeId from) {
    Message reply =
        new Message.AppendReply(
            server.term(), /* matched= */ false, server.log().lastIndex(), /* round= */ 0);
    server.send(from, reply);
  }

  /**
   * Appends a leader's entries to the log.
   *
   * @return the index of the last entry on which both logs agree, or {@link #REJECTED} if the
   *     request was rejected
   */
  long onRequest(NodeId leader, Message.AppendRequest request) {
    Log log = server.log();
    EntryId previous = request.previous();
    if (previous.index() > log.lastIndex()) {
      reply(leader, request, /* matched= */ false, log.lastIndex());
      return REJECTED;
    }
    if (previous.index() < log.lastCompacted().index()) {
      return onCompactedPrevious(leader, request);
    }
    long localTerm = log.idAt(previous.index()).term();
    if (!rules.isConsistent(previous, localTerm, log.last().term())) {
      // The index in the reply lets the leader skip the whole conflicting term at once (§5.3).
      reply(leader, request, /* matched= */ false, log.lastIndexBeforeTerm(localTerm));
      return REJECTED;
    }
    long lastNewIndex = previous.index() + request.entries().size();
    boolean hasPlantedFlaw = !rules.stopsOnViolation();
    storeEntries(hasPlantedFlaw ? renumbered(request) : request.entries());
    Assertion.that(log.lastIndex() >= lastNewIndex, "an acknowledged entry must be in the log");
    reply(leader, request, /* matched= */ true, lastNewIndex);
    return lastNewIndex;
  }

  /**
   * Handles a request whose prevLogIndex was compacted. No term check is needed: that entry is
   * committed, so every leader has it.
   */
  private long onCompactedPrevious(NodeId leader, Message.AppendRequest request) {
    long lastCompactedIndex = server.log().lastCompacted().index();
    long lastNewIndex = request.previous().index() + request.entries().size();
    storeEntries(
        request.entries().stream().filter(entry -> entry.index() > lastCompactedIndex).toList());
    reply(leader, request, /* matched= */ true, lastNewIndex);
    return lastNewIndex;
  }

  /**
   * Renumbers a request's entries consecutively from prevLogIndex + 1. A server with a planted flaw
   * (a deliberate bug) does this to mimic most stores, which send no per-entry index and so cannot
   * notice a skipped entry.
   */
  private static List<Entry> renumbered(Message.AppendRequest request) {
    List<Entry> renumbered = new ArrayList<>();
    for (Entry entry : request.entries()) {
      long index = request.previous().index() + renumbered.size() + 1;
      renumbered.add(
          entry.index() == index
              ? entry
              : new Entry(new EntryId(entry.term(), index), entry.kind(), entry.payload()));
    }
    return renumbered;
  }

  /**
   * Writes the entries, starting at the first missing or conflicting one. If all match, nothing is
   * truncated, since the request may be stale.
   */
  private void storeEntries(List<Entry> entries) {
    int matchingCount = 0;
    while (matchingCount < entries.size() && isInLog(entries.get(matchingCount))) {
      matchingCount++;
    }
    if (matchingCount < entries.size()) {
      server.overwrite(List.copyOf(entries.subList(matchingCount, entries.size())));
    }
  }

  private boolean isInLog(Entry entry) {
    Log log = server.log();
    return entry.index() <= log.lastIndex()
        && !rules.conflicts(log.idAt(entry.index()), entry.id());
  }

  private void reply(NodeId leader, Message.AppendRequest request, boolean matched, long index) {
    long afterWrite = 0; // the number of the disk write that the reply waits for; 0 for none
    if (matched) {
      UnsyncedWrites writes = server.unsyncedWrites();
      long lastNeededWrite = Math.max(writes.pendingVoteWrite(), writes.pendingLogWrite(index));
      afterWrite = rules.acknowledgementLeavesAfter(lastNeededWrite);
    }
    Message reply = new Message.AppendReply(server.term(), matched, index, request.round());
    server.emit(new Effect.Send(leader, reply, afterWrite));
  }
}
