package minos.lineage;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import minos.fault.FaultRecord;
import minos.history.Operation;
import minos.outcome.Cause.Kind;
import minos.sighting.MarkSighting;

/** Classifies a wrong answer that lacks a known write. The first class that applies wins. */
record MissedWriteCause(
    RunFacts run,
    Leaders leaders,
    MissingWrite missing,
    Lineage lineage,
    Operation wrong,
    AnsweringRole role,
    boolean isLost) {

  Kind classify() {
    if (run.lacksMajority(receivedCopies(), missing)) {
      // Late replication alone loses nothing.
      boolean hadFault =
          run.faultsDuring(missing.startNanos(), Long.MAX_VALUE).findAny().isPresent();
      return isLost && !hadFault ? Kind.LOST : Kind.ACKED_UNREPLICATED;
    }
    if (role == AnsweringRole.FORMER_LEADER && !isLost && lineage.discardAt(answerer()).isEmpty()) {
      return Kind.FORMER_LEADER_ANSWERED;
    }
    // Many stores sync late on purpose, so that counts only if a copy was lost for it.
    if (run.lacksMajority(syncedCopies(), missing)
        && run.nodes().stream().anyMatch(this::lostUnsyncedCopy)
        && !certainlyKept(source())) {
      return Kind.ACKED_UNSYNCED;
    }
    if (receiptAfterGap().isPresent()) {
      return Kind.SKIPPED;
    }
    if (leaderWithoutIt().isPresent()) {
      return Kind.LEADER_LACKED_IT;
    }
    if (lineage.discardAt(source()).isPresent()) {
      return Kind.DISCARDED_FROM_FILES;
    }
    return classifyByRoles();
  }

  private Kind classifyByRoles() {
    boolean isFromLeader = role == AnsweringRole.LEADER || !source().equals(answerer());
    boolean hasNewLeader = isFromLeader && laterElections().stream().anyMatch(this::isCertainlyNew);
    if (crashOf(source()).isPresent() && !isSeenLater()) {
      return Kind.RESTARTED_WITHOUT_IT;
    }
    if (hasNewLeader) {
      return isLost ? Kind.LOST_BY_NEW_LEADER : Kind.NEW_LEADER_ANSWERED;
    }
    if (role == AnsweringRole.FOLLOWER && !isFromLeader && !isLost) {
      return Kind.FOLLOWER_ANSWERED;
    }
    if (crashOf(source()).isPresent()) {
      return Kind.RESTARTED_WITHOUT_IT;
    }
    if (wasAckedByReplacedLeader()) {
      return Kind.FORMER_LEADER_ACKED;
    }
    if (mayShowUnseenCas() || !(isLost || lineage.certainlyHad(source()))) {
      return Kind.UNEXPLAINED;
    }
    return isLost ? Kind.LOST : Kind.HOLDER_ANSWERED;
  }

  /**
   * The answer is true if a compare-and-set has wrongly replaced the write. Only sightings can
   * tell.
   */
  private boolean mayShowUnseenCas() {
    return !lineage.seesLinks()
        && !lineage.seesFiles()
        && run.onObjectOf(wrong)
            .filter(it -> it.f().equals("cas"))
            .anyMatch(
                it -> MissingWrite.end(it) > missing.startNanos() && MissingWrite.saw(wrong, it));
  }

  private boolean wasAckedByReplacedLeader() {
    String node = MissingWrite.nodeOf(missing.promise());
    boolean hasLed =
        leaders.electionAt(missing.startNanos()).filter(it -> it.node().equals(node)).isPresent()
            || leaders.electionsBetween(missing.startNanos(), missing.promisedNanos()).stream()
                .anyMatch(it -> it.node().equals(node))
            || AnsweringRole.of(missing.promise(), leaders, run) == AnsweringRole.FORMER_LEADER;
    return hasLed
        && leaders
            .electionAt(missing.promisedNanos())
            .filter(it -> !it.node().equals(node))
            .isPresent();
  }

  long receivedCopies() {
    return lineage.count(node -> lineage.mayHaveReceived(node, missing.promisedNanos()));
  }

  long syncedCopies() {
    return lineage.count(lineage::mayHaveSynced);
  }

  private boolean lostUnsyncedCopy(String node) {
    // A later compare-and-set may put the same bytes into its files, so the time of the crash
    // counts.
    return lostInCrash(node, MissingWrite.end(wrong))
        || (lineage.lacksInFiles(MarkSighting.Kind.SYNCED, node)
            && lineage.discardAt(node).isPresent());
  }

  private boolean lostInCrash(String node, long untilNanos) {
    return crashOf(node)
            .map(RunFacts::downNanos)
            .filter(down ->
                down <= untilNanos
                    && lineage.mayHaveReceived(node, down)
                    && lineage.hadNoCopyOnDisk(node, down))
            .isPresent()
        && lineage.certainlyHad(node);
  }

  private boolean certainlyKept(String node) {
    return lineage.certain(MarkSighting.Kind.WRITTEN, node).isPresent()
        && lineage.discardAt(node).isEmpty()
        && !lostUnsyncedCopy(node);
  }

  String answerer() {
    return MissingWrite.nodeOf(wrong);
  }

  /**
   * The node whose state the answer shows. A follower may have asked its leader, if that is wrong,
   * too.
   */
  String source() {
    return leaders
        .electionAt(MissingWrite.end(wrong))
        .map(Leaders.Change::node)
        .filter(leader ->
            role == AnsweringRole.FOLLOWER
                && laterReads()
                    .anyMatch(it ->
                        MissingWrite.nodeOf(it).equals(leader)
                            && isWrongToo(it)
                            && AnsweringRole.of(it, leaders, run) == AnsweringRole.LEADER))
        .orElse(answerer());
  }

  private boolean isWrongToo(Operation read) {
    Object state = MissingWrite.stateSeenBy(read);
    return state instanceof Collection<?>
        ? !MissingWrite.shows(state, missing.write())
        : Objects.equals(state, MissingWrite.stateSeenBy(wrong));
  }

  private Stream<Operation> laterReads() {
    return run.onObjectOf(wrong)
        .filter(it -> it.isOk() && !MissingWrite.isWrite(it))
        .filter(it -> it.invocation().time() > missing.promisedNanos());
  }

  boolean isSeenLater() {
    return laterReads()
        .anyMatch(it ->
            it.invocation().time() > MissingWrite.end(wrong)
                && MissingWrite.shows(it.result(), missing.write()));
  }

  private List<Leaders.Change> laterElections() {
    return leaders.electionsBetween(missing.promisedNanos(), MissingWrite.end(wrong));
  }

  /**
   * Minos notices a leader late. So the run's first one may have led all along, and so may one that
   * has just acknowledged the write.
   */
  private boolean isCertainlyNew(Leaders.Change election) {
    long sincePromise = election.nanos() - missing.promisedNanos();
    boolean hasJustAcked =
        election.node().equals(MissingWrite.nodeOf(missing.promise()))
            && sincePromise <= AnsweringRole.NOTICE_DELAY_NANOS;
    return !(hasJustAcked || leaders.isFirst(election))
        || run.crashOf(election.node(), missing.startNanos(), election.nanos()).isPresent();
  }

  /** The election that belongs to the way of the write, if any does. */
  Optional<Leaders.Change> relevantElection() {
    long end = MissingWrite.end(wrong);
    boolean hasOtherLeader =
        role == AnsweringRole.FORMER_LEADER
            || leaders.electionsBetween(missing.startNanos(), end).stream()
                .anyMatch(this::isCertainlyNew);
    return leaderWithoutIt()
        .or(() -> lateElection().filter(this::isCertainlyNew))
        .or(() -> leaders.electionAt(end).filter(any -> hasOtherLeader));
  }

  /** The election of the node that answered, if Minos noticed it just after the answer. */
  private Optional<Leaders.Change> lateElection() {
    long end = MissingWrite.end(wrong);
    return leaders.electionsBetween(end, end + AnsweringRole.NOTICE_DELAY_NANOS).stream()
        .filter(it -> it.node().equals(answerer()))
        .filter(it -> !leaders.resignedBetween(it.node(), end, it.nanos()))
        .findFirst();
  }

  /**
   * The first election of a node that the write had not reached, or that had lost it before a sync.
   */
  private Optional<Leaders.Change> leaderWithoutIt() {
    if (run.nodes().size() == 1) {
      return Optional.empty(); // no other node could have won
    }
    return Stream.concat(laterElections().stream(), lateElection().stream())
        .filter(it ->
            lacked(it.node(), it.nanos())
                || (lostInCrash(it.node(), it.nanos())
                    && lineage.hadNoCopyOnDisk(it.node(), it.nanos())
                    && !lineage.mayHaveSyncedUnreadably(it.node(), downNanosOf(it.node()))
                    && !isSeenLater()))
        .findFirst();
  }

  private long downNanosOf(String node) {
    return RunFacts.downNanos(crashOf(node).orElseThrow());
  }

  /** A node with a gap looks up to date to its voters, so its election is not to blame. */
  Optional<MarkSighting> receiptAfterGap() {
    Optional<Leaders.Change> election = leaderWithoutIt();
    String node = election.map(Leaders.Change::node).orElse(source());
    long nanos = election.map(Leaders.Change::nanos).orElse(wrong.invocation().time());
    // A node that never had the write may only be forwarding a request.
    return lineage
        .laterReceiptAt(node)
        .filter(it ->
            it.nanos() < nanos
                && lacked(node, MissingWrite.end(wrong))
                && lineage.certainlyHad(it.place()));
  }

  /** A node that returns the write later may have got it unseen, as in a compressed snapshot. */
  private boolean lacked(String node, long nanos) {
    return !lineage.mayHaveReceived(node, nanos)
        && laterReads()
            .filter(it ->
                MissingWrite.nodeOf(it).equals(node)
                    && MissingWrite.end(it) > nanos
                    && MissingWrite.shows(it.result(), missing.write()))
            .allMatch(it -> lineage.mayHaveReceived(node, MissingWrite.end(it)));
  }

  /** The crash to report: those after which the node still returned the write were harmless. */
  Optional<FaultRecord> crashThatTookIt(String node) {
    return laterReads()
        .filter(it ->
            MissingWrite.nodeOf(it).equals(node)
                && MissingWrite.end(it) < wrong.invocation().time()
                && MissingWrite.shows(it.result(), missing.write()))
        .map(it -> it.invocation().time())
        .max(Long::compare)
        .flatMap(lastSeen -> run.crashOf(node, lastSeen, MissingWrite.end(wrong)))
        .or(() -> crashOf(node));
  }

  private Optional<FaultRecord> crashOf(String node) {
    // A crash cannot take what arrives after it, or what the node acknowledges after its restart.
    if (lineage.gotFromClient(node)) {
      long acked = MissingWrite.end(missing.write()) - Lineage.ANSWER_DELAY_NANOS;
      return run.crashOf(node, Math.max(acked, missing.startNanos()), MissingWrite.end(wrong));
    }
    long from =
        lineage
            .certain(MarkSighting.Kind.RECEIVED, node)
            .map(MarkSighting::nanos)
            .orElse(missing.startNanos());
    return run.crashOf(node, from, MissingWrite.end(wrong));
  }
}
