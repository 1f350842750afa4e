package minos.run.loop;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import minos.generate.Generator.Invocation;
import minos.history.Operation;
import minos.outcome.ObjectChanges;
import minos.run.NodeSwitchingGenerator;
import minos.run.OpScript;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a write that a read has missed is lost, or the answer was only stale. The next
 * write would leave that open, so clients only read that object until the write shows, at the
 * latest in the final reads. It follows one write at a time, and changes nothing in a linearizable
 * run. Used on the run's event loop.
 */
final class MissedWriteProbe {
  private static final int OBJECTS_MAX = 5_000;
  private static final int CHANGES_PER_OBJECT = 16;
  private static final int FINAL_READS_MAX = 12;
  private static final Set<String> OVERWRITES = Set.of("write", "put", "cas", "delete");

  private final SequencedMap<Object, Deque<Operation>> recentChanges = new LinkedHashMap<>();
  private boolean hasDeletes;
  private @Nullable Miss followed;
  private int misses;
  private int foreignReadsInARow;
  private boolean isLost;
  private int finalReads;

  private record Miss(Operation write, Operation read) {}

  void onSuccess(Operation operation) {
    Object key = operation.key();
    if (key == null) {
      return;
    }
    Deque<Operation> changes = recentChanges.computeIfAbsent(key, any -> new ArrayDeque<>(4));
    if (recentChanges.size() > OBJECTS_MAX) {
      recentChanges.pollFirstEntry();
    }
    if (!ObjectChanges.isRead(operation)) {
      changes.addLast(operation);
      if (changes.size() > CHANGES_PER_OBJECT) {
        changes.removeFirst();
      }
      return;
    }
    follow(operation, new ObjectChanges(changes));
  }

  private void follow(Operation read, ObjectChanges changes) {
    // A delete that has not ended yet may explain a read of nothing.
    if (followed == null && !(hasDeletes && read.result() == null)) {
      followed = changes.missedBy(read).map(write -> new Miss(write, read)).orElse(null);
      misses = 0;
    }
    if (followed != null
        && Objects.equals(read.key(), followed.read().key())
        && read.invocation().index() >= followed.read().invocation().index()) {
      // A value out of nowhere says nothing of the write. One that stays is that of a later write,
      // whose outcome was unknown.
      foreignReadsInARow = changes.isForeign(read) ? foreignReadsInARow + 1 : 0;
      if (foreignReadsInARow > 0 && foreignReadsInARow < ObjectChanges.MISSES_OF_LOST_WRITE) {
        return;
      }
      isLost = ObjectChanges.proveLoss(++misses, followed.write(), read);
      followed = changes.lacks(read, followed.write()) ? followed : null;
    }
  }

  /** Turns overwrites of the followed object into reads, and at first also other reads. */
  Invocation rewrite(Invocation next) {
    hasDeletes |= next.f().equals("delete");
    if (followed == null) {
      return next;
    }
    Operation read = followed.read();
    boolean isReplaced =
        Objects.equals(next.key(), read.key())
            ? OVERWRITES.contains(next.f())
            : next.f().equals(read.f()) && misses < ObjectChanges.MISSES_OF_LOST_WRITE;
    return isReplaced ? again(read) : next;
  }

  /** One more read after all final ones, unless the answer is known. */
  Optional<Invocation> takeFinalRead() {
    return followed == null || isLost || ++finalReads > FINAL_READS_MAX
        ? Optional.empty()
        : Optional.of(again(followed.read()));
  }

  private static Invocation again(Operation read) {
    return NodeSwitchingGenerator.routeAnywhere(OpScript.invocation(read.invocation()));
  }
}
