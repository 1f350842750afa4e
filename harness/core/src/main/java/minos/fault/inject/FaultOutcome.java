package minos.fault.inject;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.Client.Completion;
import minos.cluster.Cluster;
import minos.cluster.FaultDisproven;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.fault.Fault;
import minos.fault.FaultExposure;
import minos.fault.FaultValue;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of injecting or healing a fault.
 *
 * @param value the affected nodes and any per-node changes, for the history
 * @param evidence the observations, even after a partial failure
 * @param errors what failed
 * @param exposure whether the fault was effective, and whether clients could observe it
 * @param disprovesFault whether healing revealed that the fault had no effect
 * @param lastCalls see {@link Fault#LAST_CALLS}
 */
record FaultOutcome(
    @Nullable FaultValue value,
    List<String> evidence,
    List<String> errors,
    FaultExposure exposure,
    boolean disprovesFault,
    Map<String, String> lastCalls) {

  FaultOutcome(@Nullable FaultValue value, List<String> evidence, List<String> errors) {
    this(
        value,
        evidence,
        errors,
        FaultExposure.FULL,
        /* disprovesFault= */ false,
        /* lastCalls= */ Map.of());
  }

  /** Changes a part of the cluster, and returns the evidence. */
  interface Change<T> {
    List<String> apply(T target) throws FaultNotInjected;
  }

  /**
   * Applies a change, and returns its evidence or its failure.
   *
   * @param value the attempted fault value; null for a healing
   */
  static <T> FaultOutcome attempt(@Nullable FaultValue value, T target, Change<T> change) {
    try {
      return new FaultOutcome(value, change.apply(target), /* errors= */ List.of());
    } catch (FaultNotInjected e) {
      return failed(value, e);
    }
  }

  /**
   * Changes the matching nodes in cluster order. Continues after a failure, so that every node is
   * reported.
   */
  static FaultOutcome attemptOnNodes(
      Cluster cluster, Predicate<String> filter, Change<Node> change) {
    FaultOutcome combined = succeeded(List.of());
    for (Node node : cluster.nodes()) {
      if (filter.test(node.name())) {
        combined = combined.merge(attempt(/* value= */ null, node, change));
      }
    }
    return combined;
  }

  FaultOutcome with(FaultValue newValue) {
    return new FaultOutcome(newValue, evidence, errors, exposure, disprovesFault, lastCalls);
  }

  FaultOutcome with(FaultExposure newExposure) {
    return new FaultOutcome(value, evidence, errors, newExposure, disprovesFault, lastCalls);
  }

  FaultOutcome withLastCalls(Map<String, String> calls) {
    return new FaultOutcome(value, evidence, errors, exposure, disprovesFault, calls);
  }

  /** A successful outcome without a fault value. */
  static FaultOutcome succeeded(List<String> evidence) {
    return new FaultOutcome(/* value= */ null, evidence, /* errors= */ List.of());
  }

  static FaultOutcome failed(Exception cause) {
    return failed(/* value= */ null, cause);
  }

  /**
   * The outcome of a failed attempt.
   *
   * @param value the attempted fault value
   */
  static FaultOutcome failed(@Nullable FaultValue value, Exception cause) {
    return new FaultOutcome(
        value,
        /* evidence= */ List.of(),
        List.of(messageOf(cause)),
        FaultExposure.FULL,
        FaultDisproven.isCauseOf(cause),
        /* lastCalls= */ Map.of());
  }

  static String messageOf(Exception cause) {
    return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
  }

  /**
   * Creates the outcome of a fault that could not hit any node.
   *
   * @param why the reasons, which become the evidence; must not be empty
   */
  static FaultOutcome notApplicable(List<String> why) {
    return new FaultOutcome(FaultValue.Nodes.EMPTY, /* evidence= */ why, /* errors= */ List.of());
  }

  static FaultOutcome notApplicable(String why) {
    return notApplicable(List.of("not applicable: " + why));
  }

  boolean isSuccess() {
    return errors.isEmpty();
  }

  FaultOutcome withNotes(List<String> notes) {
    List<String> all = Stream.concat(notes.stream(), evidence.stream()).toList();
    return new FaultOutcome(value, all, errors, exposure, disprovesFault, lastCalls);
  }

  /** Adds the evidence and the errors of another outcome. */
  FaultOutcome merge(FaultOutcome other) {
    return new FaultOutcome(
        value,
        Stream.concat(evidence.stream(), other.evidence.stream()).toList(),
        Stream.concat(errors.stream(), other.errors.stream()).toList(),
        exposure,
        disprovesFault || other.disprovesFault,
        lastCalls);
  }

  /**
   * Converts the outcome to the completion that the history records; as in Jepsen, its type is
   * info.
   */
  Completion asCompletion() {
    Map<String, Object> extra = new LinkedHashMap<>();
    if (!errors.isEmpty()) {
      extra.put("error", String.join("; ", errors));
    }
    if (!evidence.isEmpty()) {
      extra.put("evidence", evidence);
    }
    if (!lastCalls.isEmpty()) {
      extra.put(Fault.LAST_CALLS, lastCalls);
    }
    return new Completion(Op.Type.INFO, value == null ? null : value.storedForm(), extra);
  }
}
