package minos.fault.schedule;

import static java.util.stream.Collectors.toSet;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.cluster.Deployment;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.generate.Seed;

/** Draws a round with many seeds, and lists the actions of each as a string. */
final class RoundSamples {

  interface Round {
    List<RoundStep> draw(DenseTargets targets, RoundBuilder steps);
  }

  private RoundSamples() {}

  /** Example: {@code partition leader, stop-partition}. The leader is n1. */
  static Set<String> describe(String faults, int nodes, Round round) {
    StoreView view = view(nodes, /* events= */ Map.of(), /* failoverNanos= */ 1);
    return draw(faults, view, round).map(steps -> describeSteps(steps, view)).collect(toSet());
  }

  static StoreView view(
      int nodes, Map<StoreEvent.Kind, StoreView.SeenEvent> events, long failoverNanos) {
    return new StoreView(
        Roles.singleRole(Deployment.nodeNames(nodes)),
        Optional.of("n1"),
        events,
        List.of(),
        failoverNanos,
        StoreView.TestCoverage.EMPTY,
        FaultBounds.NONE);
  }

  static Stream<List<RoundStep>> draw(String faults, StoreView view, Round round) {
    List<Fault> selected =
        NamedFaults.parse(faults, new FaultSupport(view.roles().nodeCount(), Map.of())).stream()
            .flatMap(kind -> kind.faults().stream())
            .toList();
    return LongStream.range(0, 50).mapToObj(seed -> draw(round, selected, view, new Seed(seed)));
  }

  private static List<RoundStep> draw(
      Round round, List<Fault> selected, StoreView view, Seed seed) {
    DenseTargets targets = new DenseTargets(view.roles(), selected, view, seed);
    DenseFaults types =
        new DenseFaults(selected.stream().map(Fault::type).distinct().toList(), List.of(), seed);
    return round.draw(targets, new RoundBuilder(types, targets, 0, seed));
  }

  static String describeSteps(List<RoundStep> steps, StoreView view) {
    StringJoiner actions = new StringJoiner(", ");
    for (RoundStep step : steps) {
      if (step instanceof RoundStep.Inject inject) {
        Fault fault = inject.faultFactory().apply(view, 1L);
        String role = fault.label().matches(".*-(n1|leader)") ? " leader" : " follower";
        actions.add((fault.isArmed() ? "armed " : "") + fault.type().label() + role);
      } else if (step instanceof RoundStep.Perform heal) {
        actions.add(heal.action().family().healOperation());
      }
    }
    return actions.toString();
  }
}
