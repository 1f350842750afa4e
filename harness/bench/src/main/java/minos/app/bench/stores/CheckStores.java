package minos.app.bench.stores;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import minos.check.hard.OpenOperation;
import minos.check.hard.Traffic;
import org.jspecify.annotations.Nullable;

/** Stores for the checks of {@code --checks}. */
final class CheckStores {
  private CheckStores() {}

  /** Collects elements, and loses an early one in its last read. */
  static final class Elements extends SampleStore {
    private final String add;
    private final String finalRead;
    private final List<Object> elements = new ArrayList<>();
    private @Nullable Object firstAcknowledged;

    Elements(String add, String finalRead, Traffic traffic, SplittableRandom random) {
      super(traffic, random);
      this.add = add;
      this.finalRead = finalRead;
    }

    @Override
    public void begin(OpenOperation op) {
      boolean reads = !finalRead.equals("strong-read") && readsAll();
      call(op, reads ? "read" : add, reads ? null : nextValue());
      op.savedAtInvocation = 1;
    }

    @Override
    public void apply(OpenOperation op) {
      if (op.argument != null) {
        elements.add(op.argument);
      } else {
        setResult(op, List.copyOf(elements));
      }
    }

    private static void setResult(OpenOperation op, List<Object> found) {
      op.result = op.f.equals("read-all") ? Map.of("n1", found) : found;
    }

    @Override
    public void end(OpenOperation op, long event) {
      firstAcknowledged = firstAcknowledged == null ? op.argument : firstAcknowledged;
    }

    @Override
    public boolean falsify(OpenOperation op) {
      boolean isFinal = op.savedAtInvocation == 0;
      if (isFinal) {
        setResult(op, elements.stream().filter(it -> !it.equals(firstAcknowledged)).toList());
      }
      return isFinal;
    }

    @Override
    public Optional<String> finalOperation() {
      return Optional.of(finalRead);
    }
  }

  /** A dequeue that times out takes nothing, since {@code total-queue} counts that as a loss. */
  static final class Queue extends SampleStore {
    private final Deque<Object> elements = new ArrayDeque<>();

    Queue(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
    }

    @Override
    public void begin(OpenOperation op) {
      boolean takes = random.nextBoolean();
      call(op, takes ? "dequeue" : "enqueue", takes ? null : nextValue());
    }

    @Override
    public void apply(OpenOperation op) {
      if (op.argument != null) {
        elements.add(op.argument);
      } else if (!op.crashes) {
        op.result = op.f.equals("drain") ? List.copyOf(elements) : elements.poll();
      }
    }

    @Override
    public boolean falsify(OpenOperation op) {
      boolean takes = op.f.equals("dequeue");
      op.result = takes ? Long.valueOf(-1) : op.result;
      return takes;
    }

    @Override
    public Optional<String> finalOperation() {
      return Optional.of("drain");
    }
  }

  static final class EventualCounter extends SampleStore {
    private long count;

    EventualCounter(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
    }

    @Override
    public void begin(OpenOperation op) {
      boolean reads = random.nextBoolean();
      call(op, reads ? "read" : "add", reads ? null : random.nextLong(-5, 6));
    }

    @Override
    public void apply(OpenOperation op) {
      if (op.argument instanceof Long amount) {
        count += amount;
      } else {
        op.result = isRead(op) ? count : Map.of("n1", count);
      }
    }

    @Override
    public boolean falsify(OpenOperation op) {
      op.result = isRead(op) ? Long.valueOf(Integer.MAX_VALUE) : op.result;
      return isRead(op);
    }

    @Override
    public Optional<String> finalOperation() {
      return Optional.of("read-all");
    }
  }

  /** Answers {@code echo} or {@code generate} with a number of its own; a wrong answer is old. */
  static final class Numbers extends SampleStore {
    private final String name;

    Numbers(String name, Traffic traffic, SplittableRandom random) {
      super(traffic, random);
      this.name = name;
    }

    @Override
    boolean isRead(OpenOperation op) {
      return true;
    }

    @Override
    public void begin(OpenOperation op) {
      call(op, name, name.equals("echo") ? nextValue() : null);
    }

    @Override
    public void apply(OpenOperation op) {
      op.result = op.argument == null ? nextValue() : op.argument;
    }
  }

  /** Eight accounts that start at 0, of which the last two only receive. */
  static final class Bank extends SampleStore {
    private static final long ACCOUNTS = 8;

    private final Map<String, Long> balances = new TreeMap<>();

    Bank(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
      for (long account = 0; account < ACCOUNTS; account++) {
        balances.put(String.valueOf(account), 0L);
      }
    }

    @Override
    public void begin(OpenOperation op) {
      long from = random.nextLong(ACCOUNTS - 2);
      long to = (from + random.nextLong(1, ACCOUNTS)) % ACCOUNTS;
      if (random.nextBoolean()) {
        call(op, "read", null);
      } else {
        call(op, "transfer", Map.of("from", from, "to", to, "amount", random.nextLong(1, 6)));
      }
    }

    @Override
    public void apply(OpenOperation op) {
      if (op.argument instanceof Map<?, ?> transfer) {
        long amount = asLong(transfer.get("amount"));
        balances.merge(String.valueOf(transfer.get("from")), -amount, Long::sum);
        balances.merge(String.valueOf(transfer.get("to")), amount, Long::sum);
      } else {
        op.result = new TreeMap<>(balances);
      }
    }

    @Override
    public boolean falsify(OpenOperation op) {
      balances.merge("0", 1L, Long::sum);
      return true;
    }

    @Override
    public Optional<String> finalOperation() {
      return Optional.of("read");
    }
  }

  /** Eight counters, as in the test of TiDB. */
  static final class Monotonic extends SampleStore {
    private final Map<String, Long> counters = new TreeMap<>();

    Monotonic(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
    }

    @Override
    public void begin(OpenOperation op) {
      boolean reads = random.nextBoolean();
      call(op, reads ? "read" : "inc", reads ? null : random.nextLong(8));
    }

    @Override
    public void apply(OpenOperation op) {
      String counter = String.valueOf(op.argument);
      op.result =
          isRead(op)
              ? new TreeMap<>(counters)
              : Map.of(counter, counters.merge(counter, 1L, Long::sum));
    }
  }

  /** One log, of which each process gets what is new to it; a wrong answer skips an entry. */
  static final class Log extends SampleStore {
    private static final int FIRST_POLL_MAX = 100;

    private final boolean isKafka;
    private final List<Object> entries = new ArrayList<>();
    private final Map<Integer, Integer> positions = new HashMap<>();

    Log(boolean isKafka, Traffic traffic, SplittableRandom random) {
      super(traffic, random);
      this.isKafka = isKafka;
    }

    @Override
    boolean isRead(OpenOperation op) {
      return !op.f.equals("send") && !op.f.equals("write");
    }

    /** A new process watches from the beginning, so many watches would make the file quadratic. */
    @Override
    public void begin(OpenOperation op) {
      if (isKafka && random.nextBoolean()) {
        call(op, "poll", List.of(List.of("poll")));
      } else if (isKafka) {
        call(op, "send", List.of(List.of("send", 0L, nextValue())));
      } else if (op.process < 3 && random.nextBoolean()) {
        call(op, "watch", null);
      } else {
        call(op, "write", nextValue());
      }
    }

    @Override
    public void apply(OpenOperation op) {
      if (isRead(op)) {
        int start = isKafka ? Math.max(0, entries.size() - FIRST_POLL_MAX) : 0;
        int from = positions.getOrDefault(op.process, start);
        op.savedAtInvocation = from;
        positions.put(op.process, entries.size());
        deliver(op, from);
      } else if (isKafka) {
        entries.add(List.of((long) entries.size(), asList(asList(op.argument).getFirst()).get(2)));
        op.result = List.of(List.of("send", 0L, entries.getLast()));
      } else {
        entries.add(asLong(op.argument));
      }
    }

    private void deliver(OpenOperation op, int from) {
      List<Object> news = List.copyOf(entries.subList(from, positions.getOrDefault(op.process, 0)));
      op.result =
          isKafka
              ? List.of(List.of("poll", news.isEmpty() ? Map.of() : Map.of("0", news)))
              : Map.of("revision", (long) from + news.size(), "log", news);
    }

    @Override
    public boolean falsify(OpenOperation op) {
      boolean canSkip =
          isRead(op) && positions.getOrDefault(op.process, 0) > op.savedAtInvocation + 1;
      if (canSkip) {
        deliver(op, (int) op.savedAtInvocation + 1);
      }
      return canSkip;
    }

    @Override
    public Optional<String> finalOperation() {
      return isKafka ? Optional.empty() : Optional.of("final-watch");
    }
  }

  /** Keys that are written once, and reads of recent pairs of them. */
  static final class Pairs extends SampleStore {
    private final Map<Object, Object> values = new HashMap<>();
    private final Set<Long> halfSeenPairs = new HashSet<>();
    private long nextKey;

    Pairs(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
    }

    @Override
    public void begin(OpenOperation op) {
      long first = Math.max(0, nextKey / 2 - random.nextInt(3)) * 2;
      if (random.nextBoolean()) {
        call(op, "txn", list(list("r", first, null), list("r", first + 1, null)));
      } else {
        call(op, "txn", list(list("w", nextKey++, 1L)));
      }
    }

    @Override
    public void apply(OpenOperation op) {
      long key = firstKey(op);
      if (asList(op.argument).size() == 1) {
        values.put(key, 1L);
      } else {
        setResult(op, values.get(key), values.get(key + 1));
      }
    }

    private static long firstKey(OpenOperation op) {
      return asLong(asList(asList(op.argument).getFirst()).get(1));
    }

    private static void setResult(OpenOperation op, @Nullable Object one, @Nullable Object other) {
      op.result = list(list("r", firstKey(op), one), list("r", firstKey(op) + 1, other));
    }

    @Override
    public void end(OpenOperation op, long event) {
      if (asList(op.result)
          .equals(list(list("r", firstKey(op), 1L), list("r", firstKey(op) + 1, null)))) {
        halfSeenPairs.add(firstKey(op));
      }
    }

    /** Shows the other half of a pair than an earlier read did. */
    @Override
    public boolean falsify(OpenOperation op) {
      boolean forks = asList(op.argument).size() == 2 && halfSeenPairs.contains(firstKey(op));
      if (forks) {
        setResult(op, null, 1L);
      }
      return forks;
    }
  }

  /** A record that only the first {@code insert} or {@code upsert} creates. */
  static final class OneRecord extends SampleStore {
    private final String create;
    private boolean exists;
    private boolean isAcknowledged;

    OneRecord(String create, Traffic traffic, SplittableRandom random) {
      super(traffic, random);
      this.create = create;
    }

    @Override
    public void begin(OpenOperation op) {
      call(op, create, create.equals("insert") ? list(nextValue(), null) : null);
    }

    @Override
    public void apply(OpenOperation op) {
      op.failed = exists;
      op.result = op.argument == null && !exists ? nextValue() : op.argument;
      exists = true;
    }

    @Override
    public void end(OpenOperation op, long event) {
      isAcknowledged |= !op.failed;
    }

    @Override
    public boolean falsify(OpenOperation op) {
      op.failed &= !isAcknowledged;
      return isAcknowledged;
    }
  }

  /** The register of the check {@code causal}, for one client whose writes are never late. */
  static final class LinkedRegister extends SampleStore {
    private long value;

    LinkedRegister(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
    }

    @Override
    public void begin(OpenOperation op) {
      boolean reads = random.nextBoolean();
      call(op, reads ? "read" : "write", reads ? null : nextValue());
      op.extra = Map.of("link", "init");
    }

    @Override
    public void apply(OpenOperation op) {
      if (isRead(op)) {
        op.result = value;
      } else if (!op.crashes) {
        value = asLong(op.argument);
      }
    }
  }

  /** Keys with two subkeys each. */
  static final class Subkeys extends SampleStore {
    private long lastWritten;

    Subkeys(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
    }

    @Override
    public void begin(OpenOperation op) {
      boolean reads = random.nextBoolean();
      call(op, reads ? "read" : "write", reads ? lastWritten : nextValue());
    }

    @Override
    public void apply(OpenOperation op) {
      if (isRead(op)) {
        op.result = list(op.argument, list(op.argument + "_1", op.argument + "_0"));
      } else {
        lastWritten = asLong(op.argument);
      }
    }

    @Override
    public boolean falsify(OpenOperation op) {
      op.result = isRead(op) ? list(op.argument, list(op.argument + "_1", null)) : op.result;
      return isRead(op);
    }
  }
}
