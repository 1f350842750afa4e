package minos.run.loop;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import minos.cluster.Client.Completion;
import minos.cluster.Cluster;
import minos.cluster.StoreEvent;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.run.RunResult;
import minos.time.Attempt;
import minos.time.Time;

/**
 * Asks the nodes which of them leads: for the status of the run, and for its history if they report
 * it in no other way.
 */
final class LeaderRecorder {
  /**
   * The pause after an answer, as a multiple of the time that it took, so that questions do not
   * slow the nodes down.
   */
  private static final long PAUSE_PER_ANSWER_TIME = 5;

  private final Cluster cluster;
  private final Time time;
  private final HistoryRecorder recorder;
  private boolean asking;

  /** Whether the leaders have changed since the open question was asked. */
  private boolean isOutdated;

  /**
   * Whether the latest answer named a leader; in virtual time it is known before it is recorded.
   */
  private volatile boolean hasLeader;

  private Optional<String> lastLeader = Optional.empty();
  private Optional<String> formerLeader = Optional.empty();
  private int changes;

  private long pausesUntil;
  private List<String> leaders = List.of();
  private Optional<RunResult.LeaderChange> lastChange = Optional.empty();

  LeaderRecorder(Cluster cluster, Time time, HistoryRecorder recorder) {
    this.cluster = cluster;
    this.time = time;
    this.recorder = recorder;
  }

  /** The last known leader; the one with the highest term if several nodes claim to lead. */
  Optional<String> current() {
    return leaders.stream().findFirst();
  }

  /** The node that leads, or that led last; empty if none ever did. */
  Optional<String> last() {
    return lastLeader;
  }

  /** The node that led before that one; empty if there is none. */
  Optional<String> former() {
    return formerLeader;
  }

  /**
   * Asks now, and makes the cluster ask its nodes often, since a fault waits for the next leader.
   */
  void expectElection() {
    cluster.expectElection();
    read();
  }

  /** Asks as soon as possible, since the cluster knows of a change. */
  void readChange() {
    isOutdated = asking;
    read();
  }

  /** When the leaders last changed, as far as the nodes were asked; empty if none ever led. */
  Optional<RunResult.LeaderChange> lastChange() {
    return lastChange;
  }

  /** How often another node has become leader; empty if no leader was ever known. */
  OptionalInt changes() {
    return lastLeader.isPresent() ? OptionalInt.of(changes) : OptionalInt.empty();
  }

  /** Whether the store has leaders, and names them. */
  boolean areExpected() {
    return cluster.answersWhoLeads() || lastLeader.isPresent();
  }

  /** Whether the store has leaders, but none is known now. */
  boolean isAwaited() {
    read();
    return areExpected() && !hasLeader;
  }

  /** Whether the last question has been answered. */
  boolean isAnswered() {
    return !asking;
  }

  /** Also asks between two status updates, since leaders can change within less than a second. */
  void readAgain() {
    if (cluster.answersWhoLeads() && recorder.nanos() >= pausesUntil) {
      read();
    }
  }

  /** Asks the nodes which of them leads, unless the last answers have not arrived yet. */
  void read() {
    if (!isAnswered()) {
      return;
    }
    asking = true;
    long asked = recorder.nanos();
    time.offload(
        () -> {
          List<String> found = cluster.primaries();
          hasLeader = !found.isEmpty();
          return found;
        },
        attempt -> {
          asking = false;
          long answered = recorder.nanos();
          pausesUntil = answered + PAUSE_PER_ANSWER_TIME * (answered - asked);
          answered(
              attempt instanceof Attempt.Succeeded<List<String>>(var found) ? found : List.of());
          if (isOutdated) {
            readChange();
          }
        });
  }

  private void answered(List<String> found) {
    if (cluster.answersWhoLeads() && !found.equals(leaders)) {
      recorder.nemesis(
          new Invocation(Op.LEADERS, null, null), new Completion(Op.Type.INFO, found, Map.of()));
    }
    if (!found.equals(leaders)) {
      lastChange = Optional.of(new RunResult.LeaderChange(recorder.nanos(), found));
    }
    // A deposed leader that outlasts its successor's claim has not been elected.
    boolean isElected = !found.isEmpty() && !leaders.contains(found.getFirst());
    leaders = found;
    if (!found.isEmpty()) {
      if (lastLeader.isPresent() && !lastLeader.equals(current())) {
        changes++;
        formerLeader = lastLeader;
      }
      lastLeader = current();
    }
    if (isElected) {
      recorder
          .observer()
          .events()
          .add(new StoreEvent(StoreEvent.Kind.LEADER, found.getFirst()), recorder.nanos());
    }
  }

  /** Records the events that the store reports, and runs a task after each election. */
  void watchStore(Runnable onElection) {
    StoreEvents events = recorder.observer().events();
    events.listen(event -> {
      // A store that names no leader may have elected one whenever nodes come back.
      boolean isBack = event == StoreEvent.Kind.HEAL || event == StoreEvent.Kind.RESTART;
      if (event == StoreEvent.Kind.LEADER || (isBack && !areExpected())) {
        onElection.run();
      }
    });
    cluster.watch(event ->
        time.after(
            0,
            () -> {
              if (event.kind() == StoreEvent.Kind.LEADER) {
                readChange();
              } else {
                events.add(event, recorder.nanos());
              }
            }));
  }
}
