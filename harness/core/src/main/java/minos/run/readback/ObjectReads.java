package minos.run.readback;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.generate.Generator.Invocation;
import minos.run.NodeSwitchingGenerator;
import minos.run.OperationEffect;

/**
 * Builds a read for any object, using the workload's final reads as templates. Workloads therefore
 * list only their initial objects, and need not track their writes.
 */
public final class ObjectReads {
  /**
   * The template for each kind of object, such as list. It is empty if that kind's final reads have
   * different functions ({@code f}), since the choice would be ambiguous.
   */
  private final Map<String, Optional<Invocation>> templates = new HashMap<>();

  /** Remembers a final read of the workload. */
  public void addTemplate(Invocation read) {
    boolean isSingleKeyRead =
        read.key() instanceof Long
            && read.value() == null
            && (isReadOnly(read) || read.f().equals(ChangedObjects.DEQUEUE));
    if (isSingleKeyRead || (read.f().equals("txn") && isReadOnly(read))) {
      templates.merge(
          ChangedObjects.kind(read.f(), read.extra()),
          Optional.of(NodeSwitchingGenerator.routeAnywhere(read)),
          (first, next) -> first.filter(it -> it.f().equals(read.f())));
    }
  }

  /** Whether a read has no side effect, so that it can be repeated at each node. */
  public static boolean isReadOnly(Invocation read) {
    return !OperationEffect.of(read.f(), read.value()).mayWrite();
  }

  /** Returns reads of the given objects; skips objects for which the workload has no template. */
  public Stream<Invocation> readsFor(Stream<ChangedObjects.ChangedObject> objects) {
    return objects.flatMap(object -> readFor(object).stream()).distinct();
  }

  private Optional<Invocation> readFor(ChangedObjects.ChangedObject object) {
    Optional<Invocation> template = templates.getOrDefault(object.kind(), Optional.empty());
    return object.key() instanceof Long key
        ? template.map(it -> fromTemplate(it, key))
        : Optional.empty();
  }

  /**
   * Transactions read an aligned block of keys, since some checkers expect fixed groups. Example:
   * with template keys 0, 1, 2, key 7 gives a read of 6, 7, 8.
   */
  private static Invocation fromTemplate(Invocation template, long key) {
    if (!(template.value() instanceof List<?> steps)) {
      return new Invocation(template.f(), key, /* value= */ null, template.extra());
    }
    int blockSize = Math.max(1, steps.size());
    long firstKey = key - Math.floorMod(key, blockSize);
    List<?> readSteps =
        LongStream.range(firstKey, firstKey + blockSize)
            .mapToObj(it -> Arrays.asList("r", it, null))
            .toList();
    return new Invocation(template.f(), /* key= */ null, readSteps, template.extra());
  }
}
