package minos.run.loop;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.generate.Generator;
import minos.generate.Generator.Context;
import minos.generate.Generator.Invocation;
import minos.generate.Generator.Next;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.NodeSwitches;
import minos.run.RunPlan;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/** Repeats each final read until it succeeds, within a time limit. */
final class FinalReadRunner {
  private static final long RETRY_NANOS = 200_000_000;

  /**
   * How long a node that has just been restarted may refuse its final reads before others get them.
   */
  private static final long SAME_NODE_NANOS = 1_000_000_000;

  private final RunPlan plan;
  private final LogicalProcesses processes;
  private final HistoryRecorder recorder;
  private final GeneratedOperationStarter feeder;
  private final List<Invocation> missing = new ArrayList<>();
  private final long begin;
  private long limitNanos;
  private long reads;
  private @Nullable Long lastOk;
  private @Nullable String lastError;
  private final Map<String, String> answers = new TreeMap<>();

  FinalReadRunner(
      Generator reads,
      RunPlan plan,
      LogicalProcesses processes,
      Time time,
      HistoryRecorder recorder,
      long limitNanos) {
    this.plan = plan;
    this.processes = processes;
    this.recorder = recorder;
    this.feeder = new GeneratedOperationStarter(reads, processes, time, recorder, this::ended);
    this.begin = recorder.nanos();
    this.limitNanos = limitNanos;
  }

  void start() {
    feeder.start();
  }

  /** Sets a shorter time limit, which begins now. */
  void finishWithin(long nanos) {
    limitNanos = Math.min(limitNanos, recorder.nanos() - begin + nanos);
  }

  /**
   * Whether all final reads have ended; the first call after the time limit records the missing
   * ones.
   */
  boolean isOver() {
    if (isLate() && !feeder.isEmpty()) {
      feeder.left().forEach(this::addMissing);
      feeder.stop();
    }
    return feeder.isEmpty() && processes.open() == 0;
  }

  /** How long to wait for the final reads, in all. */
  long limitNanos() {
    return limitNanos;
  }

  long succeeded() {
    return reads;
  }

  List<Invocation> missing() {
    return List.copyOf(missing);
  }

  /** The time from the start to the last success; null if there was none. */
  @Nullable Long nanosToLastSuccess() {
    return lastOk == null ? null : Long.valueOf(lastOk - begin);
  }

  Optional<String> lastError() {
    return Optional.ofNullable(lastError);
  }

  /** The last answer of each node to a final read, as far as clients tell which node answered. */
  Map<String, String> answers() {
    return Collections.unmodifiableMap(answers);
  }

  private void ended(Invocation invocation, Completion completion) {
    Object error = completion.extra().get("error");
    Object node = completion.extra().get("node");
    if (node != null) {
      answers.put(node.toString(), completion.type() == Op.Type.OK ? "ok" : String.valueOf(error));
    }
    if (completion.type() == Op.Type.OK) {
      reads++;
      lastOk = recorder.nanos();
      return;
    }
    lastError = error == null ? lastError : error.toString();
    if (isLate()) {
      missing.add(invocation);
    } else {
      Generator again = Generators.once(nextAttempt(invocation));
      feeder.add(Generators.from(recorder.nanos() + RETRY_NANOS, again));
    }
  }

  private Invocation nextAttempt(Invocation failed) {
    Invocation next = plan.nextAttempt().apply(failed);
    return plan.routesClients()
            && recorder.nanos() - begin < SAME_NODE_NANOS
            && failed.extra().get(Client.CONTINUE_AT) instanceof String node
            && recorder.successes().containsKey(node)
        ? NodeSwitches.at(node, next)
        : next;
  }

  private boolean isLate() {
    return recorder.nanos() - begin >= limitNanos;
  }

  /**
   * Records the remaining reads of a generator as missing; generators have no side effects, so they
   * can be evaluated ahead of time.
   */
  private void addMissing(Generator left) {
    Generator generator = left;
    long nanos = recorder.nanos();
    while (true) {
      switch (generator.next(new Context(nanos, 0))) {
        case Next.Invoke(Invocation invocation, Generator rest) -> {
          missing.add(invocation);
          generator = rest;
        }
        case Next.Wait(long until, Generator rest) -> {
          nanos = Math.max(nanos, until);
          generator = rest;
        }
        case Next.Done done -> {
          return;
        }
      }
    }
  }
}
