package minos.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Injects faults at the system calls of a node. */
public interface SystemCalls {
  /**
   * A system call that a fault has hit.
   *
   * @param file the file that the call accessed, within the data folder
   */
  record Hit(CallPoint point, String file) {}

  /**
   * Data that a real disk could lose, but that survives a simulated power loss of plain processes.
   */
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

    private final String description;
    private final String remedy;

    Spared(String description, String remedy) {
      this.description = description;
      this.remedy = remedy;
    }

    public String description() {
      return description;
    }

    public String remedy() {
      return remedy;
    }

    /** Whether a power loss that spared such data counts as ineffective. */
    public boolean mayHideMissingSync() {
      return this != FOLDER_RENAME && this != FAILED_SYNC;
    }
  }

  /**
   * How many kinds of calls were seen and hit, in the whole cluster.
   *
   * @param spared the kinds of data in these calls that a power loss spares
   */
  record Kinds(int seen, int hit, Set<Spared> spared) {
    public static final Kinds NONE = new Kinds(0, 0, Set.of());

    /** Reads the counts from any one node, since all nodes of a cluster share them. */
    public static Kinds of(List<Node> nodes) {
      return nodes.stream()
          .flatMap(node -> node.systemCalls().stream())
          .map(SystemCalls::kindCounts)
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
  void injectAt() throws FaultNotInjected;

  /**
   * Sets whether the node leads a cluster that serves clients. Its calls are then routine, and not
   * those of an election, a catch-up or a recovery.
   */
  void setSteady(boolean isSteady);

  /** The kinds of calls that the node made while the last {@link #await} waited, sorted. */
  List<String> seenKinds();

  /** Lets a held thread go on. */
  void release();

  Kinds kindCounts();

  /** Counts hits in a map that other runs use, too. */
  default void countHitsIn(Map<String, Integer> shared) {}
}
