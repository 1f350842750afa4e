package minos.lineage;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.check.proof.Certificate;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultExposure;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.history.Op;
import minos.history.Operation;
import minos.outcome.Cause;
import minos.sighting.MarkSighting;
import minos.sighting.MarkSighting.Kind;
import org.jspecify.annotations.Nullable;

/**
 * A made-up run. Events are separated by semicolons, and begin with their seconds and their nodes:
 *
 * <pre>
 * 1 n1 leads             or resigns
 * 2-4 n1 write 1         an operation on x; may end in fail, info, on-y or redirected
 * 3 n2,n3 RECEIVED 1 n1  a sighting; its place is "log" by default
 * 5-6 n2 kill            a fault; may end in unproven
 * 8-9 n2 read nil !      the wrong answer
 * </pre>
 */
final class RunSketch {
  private final List<Operation> history = new ArrayList<>();
  private final List<Operation> wrongAnswers = new ArrayList<>();
  private final List<MarkSighting> sightings = new ArrayList<>();
  private final List<Leaders.Change> changes = new ArrayList<>();
  private final List<FaultRecord> faults = new ArrayList<>();
  private List<String> nodes = List.of("n1", "n2", "n3");
  private boolean hasUniqueValues = true;

  static RunSketch of(String... events) {
    return new RunSketch().and(events);
  }

  /** With enough other writes to show that links and files are readable. */
  static RunSketch watched(String... events) {
    return of(events).showing(Kind.RECEIVED, Kind.WRITTEN);
  }

  RunSketch showing(Kind... kinds) {
    for (int mark = 101; mark <= 112; mark++) {
      and("0 n1 write " + mark + " on-y");
      for (Kind kind : kinds) {
        // The senders take turns, so that none looks like a leader.
        sightings.add(new MarkSighting(0, kind, mark, "n1", "n" + (2 + mark % 2)));
      }
    }
    return this;
  }

  RunSketch onOneNode() {
    nodes = List.of("n1");
    return this;
  }

  RunSketch withRepeatedValues() {
    hasUniqueValues = false;
    return this;
  }

  RunSketch and(String... events) {
    for (String event : String.join(";", events).split(";", -1)) {
      if (!event.isBlank()) {
        List<String> words = List.of(event.strip().split(" "));
        List<Long> times = Stream.of(words.getFirst().split("-")).map(RunSketch::nanos).toList();
        for (String node : words.get(1).split(",", -1)) {
          add(times.getFirst(), times.getLast(), node, words.subList(2, words.size()));
        }
      }
    }
    return this;
  }

  private void add(long start, long end, String node, List<String> words) {
    String verb = words.getFirst();
    Optional<BuiltInFaultType> type =
        Stream.of(BuiltInFaultType.values()).filter(it -> it.label().equals(verb)).findFirst();
    if (verb.equals("leads") || verb.equals("resigns")) {
      changes.add(new Leaders.Change(start, node, verb.equals("leads")));
    } else if (Character.isUpperCase(verb.charAt(0))) {
      String place = words.size() > 2 ? words.get(2) : "log";
      sightings.add(
          new MarkSighting(start, Kind.valueOf(verb), Integer.parseInt(words.get(1)), node, place));
    } else if (type.isPresent()) {
      List<String> evidence = words.contains("unproven") ? List.of() : List.of("seen");
      faults.add(
          new FaultRecord(
              Fault.onNodes(type.get(), List.of(node)),
              new FaultValue.Nodes(List.of(node)),
              start,
              new FaultRecord.Proof(start, evidence),
              new FaultRecord.Proof(end, evidence),
              /* errors= */ List.of(),
              FaultRecord.StoreAvailability.NONE,
              FaultExposure.FULL));
    } else {
      addOperation(start, end, node, words);
    }
  }

  private void addOperation(long start, long end, String node, List<String> words) {
    String f = words.getFirst();
    String key = words.contains("on-y") ? "y" : "x";
    Object value = value(words.get(1));
    Object argument = Set.of("read", "dequeue").contains(f) ? null : value;
    Op.Type type =
        Map.of("fail", Op.Type.FAIL, "info", Op.Type.INFO)
            .getOrDefault(words.getLast(), Op.Type.OK);
    Map<String, Object> extra =
        Map.of(words.contains("redirected") ? Op.REDIRECTED_TO : "node", node);
    int process = history.size();
    history.add(
        new Operation(
            new Op(start, start, process, Op.Type.INVOKE, f, key, argument, Map.of()),
            Optional.of(new Op(end, end, process, type, f, key, value, extra))));
    if (words.contains("!")) {
      wrongAnswers.add(history.getLast());
    }
  }

  private static @Nullable Object value(String word) {
    if (word.startsWith("[")) {
      return Stream.of(word.split("\\D")).filter(it -> !it.isEmpty()).map(Long::valueOf).toList();
    }
    if (word.matches("\\d+")) {
      return Long.valueOf(word);
    }
    return word.equals("nil") ? null : word;
  }

  static long nanos(String seconds) {
    return new BigDecimal(seconds).movePointRight(9).longValueExact();
  }

  RunFacts facts() {
    history.sort(Comparator.comparingLong(it -> it.invocation().time()));
    sightings.sort(Comparator.comparingLong(MarkSighting::nanos));
    changes.sort(Comparator.comparingLong(Leaders.Change::nanos));
    return new RunFacts(
            nodes, history, faults, new Leaders(changes), sightings::forEach, hasUniqueValues)
        .withDatedRestarts();
  }

  Sight sight() {
    return new Sight(facts());
  }

  Operation wrong() {
    return wrongAnswers.getFirst();
  }

  /** The wrong answer, against all that began on its key before it ended. */
  Counterexample counterexample() {
    List<Operation> core =
        history.stream()
            .filter(it -> Objects.equals(it.key(), wrong().key()))
            .filter(it -> it.invocation().time() <= MissingWrite.end(wrong()))
            .toList();
    return new Counterexample(
        wrong(), List.of(), new Certificate.NoOrder(core, wrong(), List.of(), false));
  }

  /** The cause if the checker has named the anomaly. */
  Cause causeOf(String anomaly) {
    Certificate named = new Certificate.InProse(anomaly, counterexample().core(), "It is wrong.");
    return LineageFinder.causeOf(new Counterexample(wrong(), List.of(), named), facts(), sight());
  }

  Cause cause() {
    return LineageFinder.causeOf(counterexample(), facts(), sight());
  }
}
