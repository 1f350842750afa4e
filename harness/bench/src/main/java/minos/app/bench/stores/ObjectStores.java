package minos.app.bench.stores;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import minos.check.hard.OpenOperation;
import minos.check.hard.Traffic;
import org.jspecify.annotations.Nullable;

/** Stores for built-in models of linearizability. */
final class ObjectStores {
  private ObjectStores() {}

  /** A register, or a key whose put or append returns the previous value. */
  static final class Cell extends SampleStore {
    private static final int APPENDS_PER_PUT = 10;

    private final String update;
    private @Nullable Object value;

    Cell(String update, Traffic traffic, SplittableRandom random) {
      super(traffic, random);
      this.update = update;
      value = update.equals("append") ? "" : null;
    }

    @Override
    public void begin(OpenOperation op) {
      if (random.nextBoolean()) {
        call(op, update.equals("write") ? "read" : "get", null);
      } else if (update.equals("append")) {
        call(op, random.nextInt(APPENDS_PER_PUT) == 0 ? "put" : "append", "x" + nextValue() + "y");
      } else {
        call(op, update, nextValue());
      }
    }

    @Override
    public void apply(OpenOperation op) {
      if (isRead(op) || (op.f.equals(update) && !update.equals("write"))) {
        op.result = value;
      }
      if (!isRead(op)) {
        value = op.f.equals("append") ? String.valueOf(value) + op.argument : op.argument;
      }
    }
  }

  static final class VersionedRegister extends SampleStore {
    private long version;
    private @Nullable Object value;

    VersionedRegister(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
    }

    @Override
    public void begin(OpenOperation op) {
      boolean reads = random.nextBoolean();
      call(op, reads ? "read" : "write", list(null, reads ? null : nextValue()));
    }

    @Override
    public void apply(OpenOperation op) {
      if (!isRead(op)) {
        version++;
        value = asList(op.argument).getLast();
      }
      op.result = list(version == 0 ? null : version, value);
    }
  }

  static final class VersionedKey extends SampleStore {
    private long version;
    private Object value = "";

    VersionedKey(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
    }

    @Override
    public void begin(OpenOperation op) {
      boolean reads = random.nextBoolean();
      call(op, reads ? "get" : "put", reads ? null : list(version, "v" + nextValue()));
    }

    @Override
    public void apply(OpenOperation op) {
      if (isRead(op)) {
        op.result = list(version, value);
      } else if (asLong(asList(op.argument).getFirst()) == version) {
        version++;
        value = asList(op.argument).getLast();
        op.result = "OK";
      } else {
        op.result = "ErrVersion";
      }
    }
  }

  /** Any process may release the lock, so a holder that crashes blocks nobody. */
  static final class Mutex extends SampleStore {
    private boolean isHeld;

    Mutex(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
    }

    @Override
    public void begin(OpenOperation op) {
      call(op, random.nextInt(10) == 0 ? "release" : "acquire", null);
    }

    @Override
    public void apply(OpenOperation op) {
      op.failed = isHeld == op.f.equals("acquire");
      isHeld = op.f.equals("acquire");
    }

    /** Grants a lock that is held; a release of unknown outcome may explain that. */
    @Override
    public boolean falsify(OpenOperation op) {
      boolean isRefused = op.failed && op.f.equals("acquire");
      op.failed &= !isRefused;
      return isRefused;
    }
  }

  /** A counter with additions of 1 to 5. */
  static final class Counter extends SampleStore {
    private final boolean returnsCount;
    private long count;

    Counter(boolean returnsCount, Traffic traffic, SplittableRandom random) {
      super(traffic, random);
      this.returnsCount = returnsCount;
    }

    @Override
    public void begin(OpenOperation op) {
      boolean reads = random.nextBoolean();
      call(op, reads ? "read" : "add", reads ? null : random.nextLong(1, 6));
    }

    @Override
    public void apply(OpenOperation op) {
      count += isRead(op) ? 0 : asLong(op.argument);
      if (isRead(op) || returnsCount) {
        op.result = count;
      }
    }
  }

  /** One key of etcd. */
  static final class Etcd extends SampleStore {
    private long revision = 1;
    private List<Object> found = List.of();

    Etcd(Traffic traffic, SplittableRandom random) {
      super(traffic, random);
    }

    @Override
    boolean isRead(OpenOperation op) {
      return op.f.equals("range");
    }

    @Override
    public void begin(OpenOperation op) {
      if (random.nextBoolean()) {
        call(op, "range", Map.of("key", "x"));
      } else {
        call(op, "txn", Map.of("then", List.of(List.of("put", "x", "v" + nextValue()))));
      }
    }

    @Override
    public void apply(OpenOperation op) {
      if (!isRead(op) && op.argument instanceof Map<?, ?> txn) {
        Object value = asList(asList(txn.get("then")).getFirst()).getLast();
        revision++;
        found = List.of(List.of("x", value, revision, revision - 1));
        op.result = Map.of("revision", revision, "succeeded", true);
      } else {
        op.result = Map.of("revision", revision, "count", (long) found.size(), "found", found);
      }
    }
  }
}
