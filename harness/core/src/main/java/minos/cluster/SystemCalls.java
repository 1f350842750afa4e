package minos.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Injects faults at the system calls of a node. */
public interface SystemCalls {
  /**
   * @param file of the call, within the data folder
   */
  record Hit(CallPoint point, String file) {}

  /** Data that a real disk could lose, but that a power loss of plain processes leaves. */
  enum Spared {
    ASYNCHRONOUS_IO("what is written with io_uring or AIO", "let the store use ordinary calls"),
    UNREADABLE_CALLS(
        "what is written by a process whose calls Minos may not read",
        "keep the server in the foreground, or run as root"),
    UNSEEN_SYNCHRONOUS_WRITES(
        "writes beside an O_DSYNC descriptor that Minos could not follow",
        "raise --time: it can after a restart"),
    MOVED_IN_FILE(
        "a file that was moved into {data} without a sync", "let the store create it in {data}"),
    LARGE_FILE(
        "overwritten pages beyond the first 128 MB of the files",
        "let the store use smaller files"),
    FOLDER_RENAME("some renames of folders, or between folders", "review that code"),
    FAILED_SYNC("the data of a failed fsync", "review that code");

    private final String what;
    private final String remedy;

    Spared(String what, String remedy) {
      this.what = what;
      this.remedy = remedy;
    }

    public String what() {
      return what;
    }

    public String remedy() {
      return remedy;
    }

    /** Whether a power loss that has spared it is not effective. */
    public boolean mayHideMissingSync() {
      return this != FOLDER_RENAME && this != FAILED_SYNC;
    }
  }

  /**
   * Numbers of kinds of calls, on the whole cluster.
   *
   * @param spared what these calls have had of it
   */
  record Kinds(int seen, int hit, Set<Spared> spared) {
    public static final Kinds NONE = new Kinds(0, 0, Set.of());

    /** All nodes of a cluster count together, so any of them has the numbers. */
    public static Kinds of(List<Node> nodes) {
      return nodes.stream()
          .flatMap(node -> node.systemCalls().stream())
          .map(SystemCalls::kinds)
          .findFirst()
          .orElse(NONE);
    }
  }

  /**
   * Waits until a thread of the node is held at such a call.
   *
   * @param isDisarmed ends the wait
   * @return empty if no such call came in time
   */
  Optional<Hit> await(CallPoint wanted, BooleanSupplier isDisarmed) throws FaultNotInjected;

  /**
   * Does what the fault says at the call that {@link #await} has returned: kills the node, fails
   * the call, or keeps holding it.
   */
  void strike() throws FaultNotInjected;

  /**
   * Sets whether the node leads a cluster that serves clients. Its calls are then routine, and not
   * those of an election, a catch-up or a recovery.
   */
  void setSteady(boolean isSteady);

  /** The kinds of calls that the node made while the last {@link #await} waited, sorted. */
  List<String> seenKinds();

  /** Lets a held thread go on. */
  void release();

  Kinds kinds();

  /** Counts hits in a map that other runs use, too. */
  default void countHitsIn(Map<String, Integer> shared) {}
}
