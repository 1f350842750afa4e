package minos.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * Handles AppendEntries on a follower (figure 2, receiver implementation). A follower acknowledges
 * only entries that are on its disk.
 */
record AppendEntriesHandler(ServerState server, RaftRules rules) {

  /**
   * Rejects a request of a stale leader. The reply carries the current term and confirms no read
   * round.
   */
  void rejectStale(NodeId from) {
    Message reply = new Message.AppendReply(server.term(), false, server.log().lastIndex(), 0);
    server.emit(new Effect.Send(from, reply, 0));
  }

  /**
   * Appends a leader's entries to the log.
   *
   * @return the index of the last entry on which both logs agree, or -1 if the request was rejected
   */
  long onRequest(NodeId leader, Message.AppendRequest request) {
    Log log = server.log();
    EntryId previous = request.previous();
    if (previous.index() > log.lastIndex()) {
      reply(leader, request, false, log.lastIndex());
      return -1;
    }
    if (previous.index() < log.base().index()) {
      return onRequestBelowBase(leader, request);
    }
    long ownTerm = log.idAt(previous.index()).term();
    if (!rules.isConsistent(previous, ownTerm, log.last().term())) {
      reply(leader, request, false, log.lastIndexBeforeTerm(ownTerm));
      return -1;
    }
    long lastNew = previous.index() + request.entries().size();
    store(rules.stopsOnViolation() ? request.entries() : renumbered(request));
    Assertion.that(log.lastIndex() >= lastNew, "an acknowledged entry must be in the log");
    reply(leader, request, true, lastNew);
    return lastNew;
  }

  /**
   * Handles a request whose previous entry is already in a snapshot: it was committed, so every
   * leader's log has it.
   */
  private long onRequestBelowBase(NodeId leader, Message.AppendRequest request) {
    long base = server.log().base().index();
    long lastNew = request.previous().index() + request.entries().size();
    store(request.entries().stream().filter(entry -> entry.index() > base).toList());
    reply(leader, request, true, lastNew);
    return lastNew;
  }

  /**
   * Renumbers the entries of a request by their position after the previous entry: most stores send
   * no index with each entry, so they cannot notice that a leader skipped an entry.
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
   * Replaces the end of the log by the sent entries, beginning with the first that is missing or
   * conflicts. Matching entries and what follows them stay, since the request may be an old one.
   */
  private void store(List<Entry> sent) {
    Log log = server.log();
    int matchingCount = 0;
    while (matchingCount < sent.size()
        && sent.get(matchingCount).index() <= log.lastIndex()
        && !rules.conflicts(
            log.idAt(sent.get(matchingCount).index()), sent.get(matchingCount).id())) {
      matchingCount++;
    }
    if (matchingCount < sent.size()) {
      server.overwrite(List.copyOf(sent.subList(matchingCount, sent.size())));
    }
  }

  private void reply(NodeId leader, Message.AppendRequest request, boolean matched, long index) {
    long afterWrite = 0;
    if (matched) {
      UnsyncedWrites writes = server.writes();
      afterWrite =
          rules.acknowledgementLeavesAfter(
              Math.max(writes.pendingForBallot(), writes.pendingForLog(index)));
    }
    Message reply = new Message.AppendReply(server.term(), matched, index, request.round());
    server.emit(new Effect.Send(leader, reply, afterWrite));
  }
}
