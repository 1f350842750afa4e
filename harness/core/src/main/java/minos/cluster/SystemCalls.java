package minos.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import minos.cluster.capability.HasSystemCalls;

/**
 * Injects faults at the system calls of a node. The kind of a call is its name, its file pattern
 * and the call before it, as in {@code fsync wal/*.log after write}.
 */
public interface SystemCalls {
  /** Empty if the calls of the node are not intercepted. */
  static Optional<SystemCalls> of(Node node) {
    return node.find(HasSystemCalls.class).flatMap(HasSystemCalls::systemCalls);
  }

  /** The error paths of each node whose calls are intercepted. */
  static SortedMap<String, List<SeenErrorPath>> errorPathsOf(List<Node> nodes) {
    SortedMap<String, List<SeenErrorPath>> byNode = new TreeMap<>();
    nodes.forEach(node -> of(node).ifPresent(it -> byNode.put(node.name(), it.errorPaths())));
    return byNode;
  }

  /**
   * A system call that a fault has hit.
   *
   * @param file the file that the call accessed, within the data folder
   */
  record Hit(CallPoint point, String file) {}

  /**
   * Data that a real power loss could discard, but that survives the power loss that Minos
   * simulates for plain processes.
   */
  enum Spared {
    ASYNCHRONOUS_IO("what is written with io_uring or AIO", "let the store use ordinary calls"),
    UNREADABLE_CALLS(
        "what is written by a process whose calls Minos may not read",
        "keep the server in the foreground, or run as root"),
    UNSEEN_SYNCHRONOUS_WRITES(
        "writes beside an O_DSYNC descriptor that Minos could not follow",
        "raise --time: Minos can track the descriptor after a restart"),
    MOVED_IN_FILE(
        "a file that was moved into {data} without a sync", "let the store create it in {data}"),
    LARGE_FILE(
        "overwritten pages beyond the first 128 MB of the files",
        "let the store use smaller files"),
    FOLDER_RENAME("some renames of folders, or between folders", "review that code");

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

    /** Whether a missing fsync may go unnoticed because this data survives. */
    public boolean mayHideMissingSync() {
      return this != FOLDER_RENAME;
    }
  }

  /**
   * How many kinds of system calls the cluster made, and how many a fault hit.
   *
   * @param spared the cluster's data that a simulated power loss cannot discard
   */
  record Kinds(int seen, int hit, Set<Spared> spared) {
    public static final Kinds NONE = new Kinds(/* seen= */ 0, /* hit= */ 0, /* spared= */ Set.of());

    /** Reads the counts from any one node, since all nodes of a cluster share them. */
    public static Kinds sharedBy(List<Node> nodes) {
      return nodes.stream()
          .flatMap(node -> SystemCalls.of(node).stream())
          .map(SystemCalls::kindCounts)
          .findFirst()
          .orElse(NONE);
    }
  }

  /**
   * Waits until a thread of the node makes a matching call, and holds the thread there.
   *
   * @param isCancelled cancels the wait
   * @return empty if no call matched in time
   */
  Optional<Hit> awaitCall(CallPoint point, BooleanSupplier isCancelled) throws FaultNotInjected;

  /**
   * Applies the fault at the call that {@link #awaitCall} returned: kills the node, fails the call,
   * or keeps holding it.
   */
  void injectAtCall() throws FaultNotInjected;

  /**
   * Sets whether the node is the stable leader of a working cluster. If so, its calls count as
   * routine, unlike calls during an election, catch-up or recovery.
   */
  void setSteadyLeader(boolean isSteady);

  /** The kinds of calls that the node made while the last {@link #awaitCall} waited, sorted. */
  List<String> seenKinds();

  /**
   * The kind of the node's last call on other files than its busiest ones, such as a step of a
   * compaction; empty if it made none just before now, or before it was killed.
   */
  Optional<String> lastRareCall();

  /** Resumes a held thread. */
  void release();

  Kinds kindCounts();

  /** The error paths of the calls that this node has made. */
  List<SeenErrorPath> errorPaths();

  /** Ends the first start of the node, and counts its error paths together with other runs. */
  void beginLoad(ErrorPathCounts counts);
}
