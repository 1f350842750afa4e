package minos.node.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import minos.node.net.InboundHandler.News;
import minos.raft.Entry;
import minos.raft.RaftCore;

/**
 * The subscribers that wait for newly committed entries. Each requests entries from an index on,
 * and gets one response once there are any, so no subscriber receives more than it can handle.
 */
public final class CommitWatchers {
  /** The maximum size of the entries in one answer, unless a single entry is larger. */
  private static final int MAX_BYTES = 256 << 10;

  private record Watcher(long from, Consumer<News> answer) {}

  private final RaftCore core;
  private final List<Watcher> waiting = new ArrayList<>();
  private long applied;

  CommitWatchers(RaftCore core) {
    this.core = core;
    this.applied = core.status().log().snapshotIndex();
  }

  /**
   * Registers a watcher, or calls it at once if the entries are available.
   *
   * @param from the index of the first entry wanted
   * @param answer called once, unless removed before; must not block
   */
  public void add(long from, Consumer<News> answer) {
    if (isDue(from)) {
      answer.accept(resultFrom(from));
    } else {
      waiting.add(new Watcher(from, answer));
    }
  }

  public void remove(Consumer<News> answer) {
    waiting.removeIf(watcher -> watcher.answer().equals(answer));
  }

  /** Whether to answer now: the entries are applied, or a snapshot has replaced them. */
  private boolean isDue(long from) {
    return from <= applied || from < core.firstIndex();
  }

  /** Called when the state machine has applied all entries up to this index. */
  void onApplied(long index) {
    applied = index;
    notifyWatchers();
  }

  /** Sends entries to all subscribers that wait for them. */
  void notifyWatchers() {
    if (!waiting.isEmpty()) {
      waiting.removeIf(watcher -> {
        boolean due = isDue(watcher.from());
        if (due) {
          watcher.answer().accept(resultFrom(watcher.from()));
        }
        return due;
      });
    }
  }

  private News resultFrom(long from) {
    long first = core.firstIndex();
    if (from < first) {
      return new News.Compacted(first);
    }
    List<Entry> entries = core.entries(from, MAX_BYTES);
    int appliedCount = (int) Math.min(entries.size(), applied - from + 1);
    return new News.Entries(entries.subList(0, appliedCount));
  }
}
