package minos.sighting;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import minos.sighting.MarkSighting.Kind;

/**
 * Tracks which marks the files of one node hold, and reports each change to the log. Not
 * thread-safe.
 */
public final class MarkedFiles {
  private final String node;
  private final SightingLog log;
  private final NavigableMap<String, Content> files = new TreeMap<>();
  private final BitSet written = new BitSet();
  private final BitSet synced = new BitSet();
  private final BitSet writtenAgain = new BitSet();

  private static final class Content {
    private final BitSet marks = new BitSet();
    private MarkScanner scanner = new MarkScanner();

    /**
     * The range of the marks that the next sync may make durable; it spares a look at all others.
     */
    private int firstUnsynced = Integer.MAX_VALUE;

    private int lastUnsynced = -1;

    void awaitSync(int first, int last) {
      firstUnsynced = Math.min(firstUnsynced, first);
      lastUnsynced = Math.max(lastUnsynced, last);
    }
  }

  public MarkedFiles(String node, SightingLog log) {
    this.node = node;
    this.log = log;
  }

  public boolean isRecording() {
    return log.isRecording();
  }

  /** Whether the store has acknowledged a write that no majority had synced. */
  public boolean hasSeenUnsyncedWrite() {
    return log.copies().hasSeenUnsyncedWrite();
  }

  /** The names of the files that have marks. */
  public List<String> names() {
    return files.keySet().stream().filter(this::hasMarks).toList();
  }

  public boolean hasMarks(String file) {
    Content content = files.get(file);
    return content != null && !content.marks.isEmpty();
  }

  public void write(String file, byte[] bytes) {
    Content content = files.computeIfAbsent(file, any -> new Content());
    content.scanner.add(
        bytes,
        mark -> {
          if (!written.get(mark)) {
            written.set(mark);
            report(Kind.WRITTEN, mark, file);
          } else if (content.marks.get(mark) && !writtenAgain.get(mark)) {
            writtenAgain.set(mark);
            report(Kind.WRITTEN_AGAIN, mark, file);
          }
          content.marks.set(mark);
          if (!synced.get(mark)) {
            content.awaitSync(mark, mark);
          }
        });
  }

  public void sync(String file) {
    Content content = files.get(file);
    if (content == null || content.marks.isEmpty()) {
      syncUnknownData();
      return;
    }
    report(Kind.FILE_SYNC, /* mark= */ 0, /* file= */ "");
    for (int mark = content.marks.nextSetBit(content.firstUnsynced);
        mark >= 0 && mark <= content.lastUnsynced;
        mark = content.marks.nextSetBit(mark + 1)) {
      if (!synced.get(mark)) {
        synced.set(mark);
        report(Kind.SYNCED, mark, file);
      }
    }
    content.firstUnsynced = Integer.MAX_VALUE;
    content.lastUnsynced = -1;
  }

  public void syncUnknownData() {
    report(Kind.OPAQUE_SYNC, /* mark= */ 0, /* file= */ "");
  }

  public void noteStart() {
    report(Kind.STARTING, /* mark= */ 0, /* file= */ "");
  }

  public void markUnwatched() {
    log.markUnwatched(node);
  }

  public void setLastCalls(String description) {
    log.setLastCalls(node, description);
  }

  public void link(String from, String to) {
    files.put(to, files.computeIfAbsent(from, any -> new Content()));
  }

  /** Renames a file or a folder. */
  public void rename(String from, String to) {
    for (String name :
        List.copyOf(files.subMap(from + "/", from + "/" + Character.MAX_VALUE).keySet())) {
      rename(name, to + name.substring(from.length()));
    }
    Content moved = files.remove(from);
    Content replaced = moved == null ? files.remove(to) : files.put(to, moved);
    if (replaced != null) {
      discard(Kind.REMOVED, replaced.marks, to);
    }
  }

  public void remove(String file) {
    Content removed = files.remove(file);
    if (removed != null) {
      discard(Kind.REMOVED, removed.marks, file);
    }
  }

  /**
   * Takes over what some files were found to hold after a change.
   *
   * @param change what has discarded the marks that are missing
   */
  public void reread(Kind change, Map<String, BitSet> marksByFile) {
    Map<String, BitSet> before = new TreeMap<>();
    marksByFile.forEach((file, marks) -> {
      Content content = files.computeIfAbsent(file, any -> new Content());
      before.put(file, (BitSet) content.marks.clone());
      content.marks.clear();
      content.marks.or(marks);
      content.awaitSync(0, marks.length());
      content.scanner = new MarkScanner();
      // A power loss can also undo a removal, or leave a value on the disk without a sync.
      BitSet returned = (BitSet) marks.clone();
      returned.andNot(change == Kind.LOST_POWER ? synced : written);
      written.or(returned);
      reportAll(Kind.OUT_OF_SIGHT, returned, file);
    });
    before.forEach((file, marks) -> discard(change, marks, file));
  }

  private void discard(Kind change, BitSet marksBefore, String file) {
    BitSet gone = (BitSet) marksBefore.clone();
    files.values().forEach(content -> gone.andNot(content.marks));
    // If no mark of a file lives on, a compaction may have put them all into a compressed one.
    boolean mayBeCompaction =
        gone.equals(marksBefore) && (change == Kind.REMOVED || change == Kind.TRUNCATED);
    gone.and(written);
    written.andNot(gone);
    synced.andNot(gone);
    reportAll(mayBeCompaction ? Kind.OUT_OF_SIGHT : change, gone, file);
  }

  private void reportAll(Kind kind, BitSet marks, String file) {
    for (int mark = marks.nextSetBit(0); mark >= 0; mark = marks.nextSetBit(mark + 1)) {
      report(kind, mark, file);
    }
  }

  private void report(Kind kind, int mark, String file) {
    log.add(new MarkSighting(log.nanos(), kind, mark, node, file));
  }
}
