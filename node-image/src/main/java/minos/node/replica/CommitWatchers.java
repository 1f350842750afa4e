package minos.node.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import minos.node.net.InboundHandler.WatchUpdate;
import minos.raft.Entry;
import minos.raft.RaftCore;

/**
 * The watchers waiting for newly committed entries. A watcher gets one response per request and
 * must then ask again, which gives backpressure.
 */
public final class CommitWatchers {
  /** The maximum size of the entries in one answer, unless a single entry is larger. */
  private static final int MAX_BYTES = 256 << 10;

  private record Watcher(long fromIndex, Consumer<WatchUpdate> callback) {}

  private final RaftCore core;
  private final List<Watcher> watchers = new ArrayList<>();
  private long lastApplied;

  CommitWatchers(RaftCore core) {
    this.core = core;
    this.lastApplied = core.status().log().snapshotIndex();
  }

  /**
   * Registers a watcher, or calls it at once if the entries are available.
   *
   * @param fromIndex the index of the first entry wanted
   * @param callback called once, unless removed first; must not block
   */
  public void add(long fromIndex, Consumer<WatchUpdate> callback) {
    if (isDue(fromIndex)) {
      callback.accept(updateFrom(fromIndex));
    } else {
      watchers.add(new Watcher(fromIndex, callback));
    }
  }

  public void remove(Consumer<WatchUpdate> callback) {
    watchers.removeIf(watcher -> watcher.callback().equals(callback));
  }

  /** Whether to answer now: the entries are applied, or a snapshot has replaced them. */
  private boolean isDue(long fromIndex) {
    return fromIndex <= lastApplied || fromIndex < core.firstIndex();
  }

  /** Called when the state machine has applied all entries up to this index. */
  void onApplied(long index) {
    lastApplied = index;
    notifyWatchers();
  }

  /** Sends entries to all watchers that wait for them. */
  void notifyWatchers() {
    if (!watchers.isEmpty()) {
      watchers.removeIf(watcher -> {
        boolean due = isDue(watcher.fromIndex());
        if (due) {
          watcher.callback().accept(updateFrom(watcher.fromIndex()));
        }
        return due;
      });
    }
  }

  private WatchUpdate updateFrom(long fromIndex) {
    long first = core.firstIndex();
    if (fromIndex < first) {
      return new WatchUpdate.Compacted(first);
    }
    List<Entry> entries = core.entries(fromIndex, MAX_BYTES);
    int appliedCount = (int) Math.min(entries.size(), lastApplied - fromIndex + 1);
    return new WatchUpdate.Entries(entries.subList(0, appliedCount));
  }
}
