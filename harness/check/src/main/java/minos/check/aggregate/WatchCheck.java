package minos.check.aggregate;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every change arrives at a watch once and in order. A {@code write} has a value that
 * no other has. A {@code watch} returns <code>{"after": 7, "changes": [[8, value], ...]}</code>:
 * the next changes after a revision, each with its own. {@code watch-all} returns all of them.
 */
final class WatchCheck {
  private static final String WRITE = "write";
  private static final String ALL = "watch-all";

  private final ObjectHistory part;
  private final CheckFindings findings;
  private final Map<Object, Integer> writes = new HashMap<>();
  private final TreeMap<Long, Change> byRevision = new TreeMap<>();
  private final Map<Object, Change> byValue = new HashMap<>();

  /** Only the first violation is told, since it repeats in all later watches. */
  private boolean hasFailed;

  private record Change(int watch, long revision, Object value) {}

  private WatchCheck(ObjectHistory part) {
    this.part = part;
    this.findings = new CheckFindings(part);
  }

  static CheckFindings of(ObjectHistory part) {
    WatchCheck check = new WatchCheck(part);
    part.each(
        "watch",
        List.of(WRITE, "watch", ALL),
        operation -> {
          if (part.f(operation).equals(WRITE)
              && check.writes.put(part.element(operation), operation) != null) {
            throw part.wrong(operation, "a value is written again; write each only once");
          }
        });
    List<Integer> watches =
        part.operations().filter(it -> part.isOk(it) && !part.f(it).equals(WRITE)).boxed().toList();
    watches.forEach(watch -> check.changes(watch).forEach(check::learn));
    watches.forEach(check::checkComplete);
    check.checkRealTime();
    check.checkLost();
    return check.findings;
  }

  private void learn(Change change) {
    Integer write = writes.get(change.value);
    Change sameRevision = byRevision.computeIfAbsent(change.revision, any -> change);
    Change sameValue = byValue.computeIfAbsent(change.value, any -> change);
    if (write == null) {
      wrong(got(change) + ", which nobody wrote.", change.watch);
    } else if (part.isFailed(write) || part.invoked(write) > part.completed(change.watch)) {
      wrong(
          "%s, although %s %s."
              .formatted(
                  got(change),
                  part.describe(write),
                  part.isFailed(write) ? "had failed" : "began only later"),
          change.watch,
          write);
    } else if (!sameRevision.value.equals(change.value) || sameValue.revision != change.revision) {
      Change other = sameValue.revision != change.revision ? sameValue : sameRevision;
      wrong("%s, but %s.".formatted(got(change), got(other)), change.watch, other.watch);
    }
  }

  private void checkComplete(int watch) {
    long position = number(watch, field(watch, "after"));
    for (Change change : changes(watch)) {
      if (change.revision <= position) {
        wrong(
            "%s after revision %d: again, or out of order.".formatted(got(change), position),
            watch);
        return;
      }
      Change next = Objects.requireNonNull(byRevision.higherEntry(position)).getValue();
      if (next.revision < change.revision) {
        wrong(
            "%s right after revision %d, but %s: it has missed that change."
                .formatted(got(change), position, got(next)),
            watch,
            next.watch);
      }
      position = change.revision;
    }
  }

  private void checkRealTime() {
    Optional<Change> latest = Optional.empty();
    for (Change change :
        byRevision.values().stream().filter(it -> writes.containsKey(it.value)).toList()) {
      int write = write(change);
      if (latest.isPresent()
          && part.isOk(write)
          && part.completed(write) < part.invoked(write(latest.get()))) {
        wrong(
            "%s, after the change of %s, which began only when %s had ended."
                .formatted(got(change), part.describe(write(latest.get())), part.describe(write)),
            change.watch,
            write,
            write(latest.get()));
      }
      latest = latest.filter(it -> write(it) > write).or(() -> Optional.of(change));
    }
  }

  private void checkLost() {
    List<Integer> last = part.okByEnd(ALL);
    if (last.isEmpty() || part.okByEnd(WRITE).isEmpty()) {
      findings.unsure(
          "Not checked for lost changes: "
              + (last.isEmpty()
                  ? "no final watch of all changes completed."
                  : "no write was acknowledged."));
      return;
    }
    int all = Collections.max(last);
    part.okByEnd(WRITE).stream()
        .filter(write ->
            part.completed(write) < part.invoked(all) && !byValue.containsKey(part.element(write)))
        .findFirst()
        .ifPresent(write ->
            wrong(
                "No watch ever got the value %s of %s, not even %s."
                    .formatted(part.element(write), part.describe(write), part.describe(all)),
                all,
                write));
  }

  private int write(Change change) {
    return Objects.requireNonNull(writes.get(change.value));
  }

  private String got(Change change) {
    return "%s got the value %s at revision %d"
        .formatted(part.describe(change.watch), change.value, change.revision);
  }

  private void wrong(String sentence, int refused, int... others) {
    if (!hasFailed) {
      hasFailed = true;
      findings.wrong(sentence, refused, others);
    }
  }

  private List<Change> changes(int watch) {
    if (!(field(watch, "changes") instanceof List<?> pairs)) {
      throw part.wrong(
          watch, "a watch returns \"after\" and \"changes\", not " + part.result(watch));
    }
    return pairs.stream()
        .map(each -> {
          if (each instanceof List<?> pair && pair.size() == 2 && pair.getLast() != null) {
            return new Change(watch, number(watch, pair.getFirst()), pair.getLast());
          }
          throw part.wrong(watch, "a change is [revision, value], not " + each);
        })
        .toList();
  }

  private @Nullable Object field(int watch, String name) {
    return part.result(watch) instanceof Map<?, ?> fields ? fields.get(name) : null;
  }

  private long number(int watch, @Nullable Object revision) {
    if (revision instanceof Long number) {
      return number;
    }
    throw part.wrong(watch, "a revision is a whole number, not " + revision);
  }
}
