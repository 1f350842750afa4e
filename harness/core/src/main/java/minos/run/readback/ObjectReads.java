package minos.run.readback;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.generate.Generator.Invocation;
import minos.run.NodeSwitches;
import minos.run.OperationEffect;

/**
 * Makes reads of any object after the pattern of a workload's own final reads, which cover only its
 * first objects. So no workload has to remember what it has changed.
 */
public final class ObjectReads {
  /** By the kind of object; empty if its reads differ, so that Minos cannot tell which one fits. */
  private final Map<String, Optional<Invocation>> patterns = new HashMap<>();

  /** Remembers a final read of the workload. */
  public void add(Invocation read) {
    boolean isOfOne =
        read.key() instanceof Long
            && read.value() == null
            && (isPure(read) || read.f().equals(ChangedObjects.DEQUEUE));
    if (isOfOne || (read.f().equals("txn") && isPure(read))) {
      patterns.merge(
          ChangedObjects.kind(read.f(), read.extra()),
          Optional.of(NodeSwitches.anywhere(read)),
          (first, next) -> first.filter(it -> it.f().equals(read.f())));
    }
  }

  /** Whether a read leaves its object as it is, so that it can be repeated at each node. */
  public static boolean isPure(Invocation read) {
    return !OperationEffect.of(read.f(), read.value()).changes();
  }

  /** The reads of these objects; leaves out those for which the workload has none. */
  public Stream<Invocation> of(Stream<ChangedObjects.Changed> objects) {
    return objects
        .flatMap(object ->
            patterns.getOrDefault(object.kind(), Optional.empty()).stream()
                .flatMap(pattern ->
                    object.key() instanceof Long key
                        ? Stream.of(like(pattern, key))
                        : Stream.empty()))
        .distinct();
  }

  /**
   * A transaction reads a block of keys that is as long as that of the pattern, since some checkers
   * expect fixed groups: for the pattern 0, 1, 2 and the key 7 these are 6, 7, 8.
   */
  private static Invocation like(Invocation pattern, long key) {
    if (!(pattern.value() instanceof List<?> steps)) {
      return new Invocation(pattern.f(), key, null, pattern.extra());
    }
    int size = Math.max(1, steps.size());
    long first = key - Math.floorMod(key, size);
    return new Invocation(
        pattern.f(),
        null,
        LongStream.range(first, first + size).mapToObj(it -> Arrays.asList("r", it, null)).toList(),
        pattern.extra());
  }
}
