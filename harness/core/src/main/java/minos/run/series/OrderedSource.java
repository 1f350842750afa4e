package minos.run.series;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Runs tasks side by side, and passes on their results as if they had run one after the other. */
final class OrderedSource<A, R, E extends Exception> implements TestSource<Job<R, E>, R, E> {
  /** Results can hold whole histories, so only so many may wait behind a slow run. */
  private static final int WAITING_MAX = 64;

  private final Iterator<A> tasks;
  private final IntPredicate hasRoomBeside;
  private final Function<A, Job<R, E>> jobs;
  private final TestRunner.Receiver<A, R, E> receiver;
  private final Deque<Map.Entry<A, Job<R, E>>> started = new ArrayDeque<>();
  private final IdentityHashMap<Job<R, E>, Timed<R>> waiting = new IdentityHashMap<>();
  private boolean goesOn = true;

  private record Timed<R>(R result, long nanos) {}

  OrderedSource(
      Iterator<A> tasks,
      IntPredicate hasRoomBeside,
      Function<A, Job<R, E>> jobs,
      TestRunner.Receiver<A, R, E> receiver) {
    this.tasks = tasks;
    this.hasRoomBeside = hasRoomBeside;
    this.jobs = jobs;
    this.receiver = receiver;
  }

  @Override
  public Optional<Job<R, E>> next(List<Job<R, E>> active) {
    if (!goesOn
        || waiting.size() >= WAITING_MAX
        || !tasks.hasNext()
        || !hasRoomBeside.test(active.size())) {
      return Optional.empty();
    }
    A task = tasks.next();
    started.add(Map.entry(task, jobs.apply(task)));
    return Optional.of(started.getLast().getValue());
  }

  @Override
  public void onEnd(Job<R, E> job, R result, long nanos) throws E {
    waiting.put(job, new Timed<>(result, nanos));
    while (!started.isEmpty() && waiting.containsKey(started.getFirst().getValue())) {
      Map.Entry<A, Job<R, E>> first = started.removeFirst();
      Timed<R> ended = Objects.requireNonNull(waiting.remove(first.getValue()));
      if (!receiver.accept(first.getKey(), ended.result(), ended.nanos()) && goesOn) {
        goesOn = false;
        started.forEach(other -> other.getValue().stop());
      }
    }
  }
}
