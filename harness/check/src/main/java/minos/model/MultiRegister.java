package minos.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Named registers with transactions such as {@code [["read", "x", null], ["write", "y", 2]]}. The
 * result is the same list with the reads filled in. {@code r} and {@code w} are short for read and
 * write. A transaction reads its own writes. The operation name, usually {@code txn}, is ignored,
 * since some histories use {@code read} for read-only transactions.
 */
public final class MultiRegister implements Model<Map<Object, Object>>, CellModel {
  private final Optional<Object> initial;
  private final NilReads nilReads;

  public MultiRegister() {
    this(/* initial= */ null, NilReads.ABSENT);
  }

  /**
   * Creates registers with initial values.
   *
   * @param initial one value for all registers (null for nil), or a map from register name to value
   */
  public MultiRegister(@Nullable Object initial, NilReads nilReads) {
    this.initial = Optional.ofNullable(initial);
    this.nilReads = nilReads;
  }

  /** Returns the initial value that was passed to the constructor. */
  public @Nullable Object initialValue() {
    return initial.orElse(null);
  }

  public NilReads nilReads() {
    return nilReads;
  }

  /** Returns a copy whose registers start with the given value. */
  public MultiRegister startingWith(Object value) {
    return new MultiRegister(value, nilReads);
  }

  @Override
  public String name() {
    return "multi-register";
  }

  /** The state contains only registers that differ from their initial values. */
  @Override
  public Map<Object, Object> initial() {
    return Map.of();
  }

  private record Step(boolean isRead, Object register, @Nullable Object value) {}

  @Override
  @SuppressWarnings("NullAway") // a register may hold nil
  public Optional<Map<Object, Object>> step(Map<Object, Object> state, Call call) {
    Map<Object, Object> after = new HashMap<>(state);
    for (Step step : steps(call)) {
      Object startValue = initialValueOf(step.register());
      Object currentValue =
          after.containsKey(step.register()) ? after.get(step.register()) : startValue;
      if (!step.isRead()) {
        after.put(step.register(), step.value());
        if (Objects.equals(step.value(), startValue)) {
          after.remove(step.register());
        }
      } else if (constrainsState(step, call) && !Objects.equals(step.value(), currentValue)) {
        return Optional.empty();
      }
    }
    return Optional.of(after);
  }

  @Override
  public Map<Object, Access> cellAccesses(Call call) {
    Map<Object, Access> accesses = new LinkedHashMap<>();
    for (Step step : steps(call)) {
      if (!step.isRead()) {
        Access earlier = accesses.getOrDefault(step.register(), Access.NONE);
        accesses.put(
            step.register(),
            new Access(earlier.finds(), earlier.found(), /* leaves= */ true, step.value()));
      } else if (constrainsState(step, call)) {
        accesses.putIfAbsent(step.register(), Access.read(step.value()));
      }
    }
    return accesses;
  }

  @Override
  public @Nullable Object initialValueOf(Object cell) {
    return atFirst(initial.orElse(null), cell.toString());
  }

  /** The initial value of a register; {@code initial} is one value for all, or a map by name. */
  public static @Nullable Object atFirst(@Nullable Object initial, String register) {
    return initial instanceof Map<?, ?> byName ? byName.get(register) : initial;
  }

  private boolean constrainsState(Step read, Call call) {
    boolean matchesAnyValue = read.value() == null && nilReads != NilReads.ABSENT;
    return call.known() && !matchesAnyValue;
  }

  @Override
  public boolean onlyReads(Call call) {
    return steps(call).stream().allMatch(Step::isRead);
  }

  private static List<Step> steps(Call call) {
    Object transaction = call.known() ? call.result() : call.argument();
    if (!(transaction instanceof List<?> recorded)) {
      throw new IllegalArgumentException(
          "multi-register takes transactions (lists of reads and writes), not " + call.f());
    }
    List<Step> steps = new ArrayList<>(recorded.size());
    for (Object recordedStep : recorded) {
      if (call.known() || !isReadWithoutValue(recordedStep)) {
        steps.add(parseStep(recordedStep));
      }
    }
    return steps;
  }

  /** Whether the step is {@code ["r", name]}, which a call of unknown outcome may contain. */
  private static boolean isReadWithoutValue(@Nullable Object recorded) {
    return recorded instanceof List<?> parts
        && parts.size() == 2
        && String.valueOf(parts.getFirst()).matches("r|read");
  }

  private static Step parseStep(@Nullable Object recorded) {
    if (recorded instanceof List<?> parts && parts.size() == 3 && parts.get(1) != null) {
      Object register = parts.get(1);
      String verb = String.valueOf(parts.get(0));
      if (verb.equals("read") || verb.equals("r")) {
        return new Step(/* isRead= */ true, register, parts.get(2));
      }
      if (verb.equals("write") || verb.equals("w")) {
        return new Step(/* isRead= */ false, register, parts.get(2));
      }
    }
    throw new IllegalArgumentException(
        "a txn has [read, name, value] and [write, name, value], not " + recorded);
  }

  @Override
  public String describe(Map<Object, Object> state) {
    return state.isEmpty()
        ? "initial values"
        : state.entrySet().stream()
            .sorted(Comparator.comparing(it -> it.getKey().toString()))
            .map(Object::toString)
            .collect(Collectors.joining(", ", "{", "}"));
  }
}
