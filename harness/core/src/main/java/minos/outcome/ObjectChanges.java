package minos.outcome;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import minos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Tells which changes of one register, set or list a read lacks. Values must be unique.
 *
 * @param operations those of the object, in order
 */
public record ObjectChanges(Collection<Operation> operations) {
  /** A store that answers half of all reads from a cache does that once in 256 times. */
  public static final int MISSES_OF_LOST_WRITE = 8;

  /** Gives a cache time to expire, and a replica time to catch up. */
  public static final long AGE_OF_LOST_WRITE_NANOS = 1_000_000_000;

  private static final Set<String> CHANGES =
      Set.of("write", "put", "cas", "delete", "add", "append");

  public static boolean isRead(Operation operation) {
    return operation.isOk() && Set.of("read", "get").contains(operation.f());
  }

  /** The value that a change stores. */
  public static @Nullable Object valueOf(Operation write) {
    Object value = write.invocation().value();
    return write.f().equals("cas") && value instanceof List<?> pair ? pair.getLast() : value;
  }

  /** Whether so many misses in a row, up to this read, are more than stale answers. */
  public static boolean proveLoss(int misses, Operation write, Operation lastRead) {
    return misses >= MISSES_OF_LOST_WRITE
        && start(lastRead) - end(write) >= AGE_OF_LOST_WRITE_NANOS;
  }

  /** The latest acknowledged change that a read certainly lacks. */
  public Optional<Operation> missedBy(Operation read) {
    return operations.stream()
        .filter(lackedBy(read))
        .max(Comparator.comparingLong(ObjectChanges::end));
  }

  /** How many acknowledged changes a read certainly lacks. */
  long countMissedBy(Operation read) {
    return operations.stream().filter(lackedBy(read)).count();
  }

  /** Whether a read of a register has a value that none of these operations stores. */
  public boolean isForeign(Operation read) {
    Object value = read.result();
    return value != null
        && !(value instanceof Collection)
        && operations.stream().noneMatch(it -> value.equals(valueOf(it)));
  }

  public boolean lacks(Operation read, Operation write) {
    return lackedBy(read).test(write);
  }

  /** The last reads of the object, if they show that the write is lost; otherwise none. */
  public List<Operation> readsThatProveLossOf(Operation write) {
    ObjectChanges changesOnly =
        new ObjectChanges(operations.stream().filter(it -> !isRead(it)).toList());
    List<Operation> misses =
        List.copyOf(operations).reversed().stream()
            .filter(ObjectChanges::isRead)
            .takeWhile(it -> changesOnly.lacks(it, write))
            .toList();
    return !misses.isEmpty() && proveLoss(misses.size(), write, misses.getFirst())
        ? misses.reversed()
        : List.of();
  }

  private Predicate<Operation> lackedBy(Operation read) {
    Predicate<Operation> isDue =
        it -> CHANGES.contains(it.f()) && it.isOk() && end(it) < start(read);
    if (read.result() instanceof Collection<?> elements) {
      Set<?> present = new HashSet<>(elements);
      return isDue.and(it -> !present.contains(valueOf(it)));
    }
    // A change with an unknown outcome may take effect at any time.
    long sourceEnd =
        operations.stream()
            .filter(it ->
                CHANGES.contains(it.f())
                    && !it.isFailed()
                    && Objects.equals(valueOf(it), read.result()))
            .mapToLong(it -> it.isOk() ? end(it) : Long.MAX_VALUE)
            .max()
            .orElse(read.result() == null ? Long.MIN_VALUE : Long.MAX_VALUE);
    return isDue.and(it -> start(it) > sourceEnd);
  }

  private static long start(Operation operation) {
    return operation.invocation().time();
  }

  private static long end(Operation operation) {
    return operation.completion().orElse(operation.invocation()).time();
  }
}
