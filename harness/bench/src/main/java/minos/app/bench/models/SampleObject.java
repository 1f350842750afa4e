package minos.app.bench.models;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.model.Call;
import minos.model.Model;

/** A deterministic object that serves both as a model and as a source of histories. */
public enum SampleObject {
  /** Leases with grant and revoke; the state is each lease's owner. */
  LEASES {
    private static final int LEASE_COUNT = 4;
    private static final long NO_OWNER = 0;

    @Override
    List<Long> initial() {
      return Collections.nCopies(LEASE_COUNT, NO_OWNER);
    }

    @Override
    Call randomCall(List<Long> state, SplittableRandom random) {
      long lease = random.nextLong(LEASE_COUNT);
      return switch (random.nextInt(3)) {
        case 0 -> call("grant", lease, random.nextLong(1, 100));
        case 1 -> call("revoke", lease, state.get((int) lease));
        default -> call("read", lease);
      };
    }

    @Override
    Effect apply(List<Long> state, String f, List<Long> arguments) {
      int lease = arguments.getFirst().intValue();
      long owner = state.get(lease);
      boolean isFree = owner == NO_OWNER;
      long caller = arguments.getLast(); // meaningless for a read
      return switch (f) {
        case "grant" -> new Effect(isFree ? withElement(state, lease, caller) : state, isFree);
        case "revoke" ->
            new Effect(
                owner == caller ? withElement(state, lease, NO_OWNER) : state, owner == caller);
        default -> new Effect(state, owner);
      };
    }
  },

  /**
   * A log that refuses writers with an old token; the state is the token, the length, and a
   * checksum of all records.
   */
  FENCED_LOG {
    private static final long CHECKSUM_MODULUS = 1_000_003;

    // Positions in the state.
    private static final int TOKEN = 0;
    private static final int LENGTH = 1;
    private static final int CHECKSUM = 2;

    @Override
    List<Long> initial() {
      return List.of(0L, 0L, 0L);
    }

    @Override
    Call randomCall(List<Long> state, SplittableRandom random) {
      if (random.nextInt(20) == 0) {
        return call("fence", state.get(TOKEN) + 1);
      }
      return random.nextBoolean()
          ? call("read")
          : call("append", state.get(TOKEN), random.nextLong(1000));
    }

    @Override
    Effect apply(List<Long> state, String f, List<Long> arguments) {
      if (f.equals("read")) {
        return new Effect(state, /* result= */ state);
      }
      long token = arguments.getFirst();
      if (token < state.get(TOKEN)) {
        return new Effect(state, /* result= */ false);
      }
      if (f.equals("fence")) {
        return new Effect(withElement(state, TOKEN, token), /* result= */ true);
      }
      long length = state.get(LENGTH);
      long checksum = (31 * state.get(CHECKSUM) + arguments.getLast()) % CHECKSUM_MODULUS;
      return new Effect(List.of(state.get(TOKEN), length + 1, checksum), /* result= */ length);
    }
  },

  /**
   * Documents with put, delete and range scan; the state lists the content of each document by id,
   * or 0 if it is absent.
   */
  DOCUMENTS {
    private static final int DOCUMENT_COUNT = 8;

    @Override
    List<Long> initial() {
      return Collections.nCopies(DOCUMENT_COUNT, 0L);
    }

    @Override
    Call randomCall(List<Long> state, SplittableRandom random) {
      long id = random.nextLong(DOCUMENT_COUNT);
      return switch (random.nextInt(5)) {
        case 0, 1 -> call("put", id, random.nextLong(1, 1000));
        case 2 -> call("delete", id);
        default -> call("read", id, random.nextLong(id, DOCUMENT_COUNT) + 1); // the range [id, end)
      };
    }

    @Override
    Effect apply(List<Long> state, String f, List<Long> arguments) {
      int id = arguments.getFirst().intValue();
      return switch (f) {
        case "put" -> new Effect(withElement(state, id, arguments.getLast()), /* result= */ true);
        case "delete" -> new Effect(withElement(state, id, 0), /* result= */ state.get(id) != 0);
        default -> new Effect(state, state.subList(id, arguments.getLast().intValue()));
      };
    }
  },

  /** A semaphore; the state's only element is the number of free permits. */
  PERMITS {
    private static final long PERMIT_COUNT = 10;

    @Override
    List<Long> initial() {
      return List.of(PERMIT_COUNT);
    }

    @Override
    Call randomCall(List<Long> state, SplittableRandom random) {
      return switch (random.nextInt(3)) {
        case 0 -> call("acquire", random.nextLong(1, 4));
        case 1 -> call("release", random.nextLong(1, 4));
        default -> call("read");
      };
    }

    @Override
    Effect apply(List<Long> state, String f, List<Long> arguments) {
      if (f.equals("read")) {
        return new Effect(state, state.getFirst());
      }
      int sign = f.equals("release") ? 1 : -1;
      long freePermits = state.getFirst() + sign * arguments.getFirst();
      boolean isInRange = freePermits >= 0 && freePermits <= PERMIT_COUNT;
      return new Effect(isInRange ? List.of(freePermits) : state, isInRange);
    }
  },

  /** Accounts with transfers (no overdrafts) and a read of all balances. */
  BANK {
    private static final int ACCOUNTS = 5;
    private static final long INITIAL_BALANCE = 100;
    private static final long AMOUNT_MAX = 50;

    @Override
    List<Long> initial() {
      return Collections.nCopies(ACCOUNTS, INITIAL_BALANCE);
    }

    @Override
    Call randomCall(List<Long> state, SplittableRandom random) {
      long from = random.nextLong(ACCOUNTS);
      long to = (from + random.nextLong(1, ACCOUNTS)) % ACCOUNTS; // any other account
      return random.nextBoolean()
          ? call("read")
          : call("transfer", from, to, random.nextLong(1, AMOUNT_MAX + 1));
    }

    @Override
    Effect apply(List<Long> state, String f, List<Long> arguments) {
      if (f.equals("read")) {
        return new Effect(state, /* result= */ state);
      }
      int from = arguments.get(0).intValue();
      int to = arguments.get(1).intValue();
      long amount = arguments.get(2);
      if (state.get(from) < amount) {
        return new Effect(state, /* result= */ false);
      }
      List<Long> debited = withElement(state, from, state.get(from) - amount);
      return new Effect(withElement(debited, to, state.get(to) + amount), /* result= */ true);
    }
  };

  /** The result of a call, and the state after it. */
  record Effect(List<Long> state, Object result) {}

  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  abstract List<Long> initial();

  /** A random call that makes sense in a state, such as the release of a lease that is held. */
  abstract Call randomCall(List<Long> state, SplittableRandom random);

  abstract Effect apply(List<Long> state, String f, List<Long> arguments);

  Effect apply(List<Long> state, Call call) {
    List<Long> arguments = new ArrayList<>();
    for (Object argument : (List<?>) Objects.requireNonNull(call.argument())) {
      arguments.add((Long) argument);
    }
    return apply(state, call.f(), arguments);
  }

  /** The model as a user would write it, without declaring which calls are read-only. */
  public Model<List<Long>> model() {
    return Model.of(
        label(),
        this::initial,
        (state, call) -> {
          Effect effect = apply(state, call);
          boolean isResultUnknown = !call.known();
          boolean isLegal = isResultUnknown || effect.result().equals(call.result());
          return isLegal ? Optional.of(effect.state()) : Optional.empty();
        });
  }

  private static Call call(String f, Long... arguments) {
    return new Call(f, List.of(arguments), /* known= */ false, /* result= */ null);
  }

  private static List<Long> withElement(List<Long> state, long index, long value) {
    List<Long> changed = new ArrayList<>(state);
    changed.set((int) index, value);
    return changed;
  }
}
