package minos.lineage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.check.proof.Certificate;
import minos.fault.FaultRecord;
import minos.history.Operation;
import minos.outcome.Cause;
import minos.outcome.Cause.Station;
import minos.outcome.Cause.Step;
import minos.outcome.Symptoms;
import minos.sighting.MarkSighting;
import minos.sighting.MarkSighting.Kind;

/** Finds the cause of one contradiction. */
final class LineageFinder {

  private final RunFacts run;
  private final Sight sight;
  private final Leaders leaders;
  private final Operation wrong;
  private final AnsweringRole role;
  private final List<Step> steps = new ArrayList<>();
  private final List<Step> unseen = new ArrayList<>();

  private LineageFinder(RunFacts run, Sight sight, Operation wrong) {
    this.run = run;
    this.sight = sight;
    this.leaders = sight.leaders();
    this.wrong = wrong;
    this.role = AnsweringRole.of(wrong, leaders, run);
  }

  static Cause causeOf(Counterexample counterexample, RunFacts run, Sight sight) {
    return new LineageFinder(run, sight, counterexample.refused()).explain(counterexample);
  }

  private Cause explain(Counterexample counterexample) {
    Optional<MissingWrite> missing =
        MissingWrite.in(counterexample, run.hasUniqueValues() ? run.history() : List.of())
            .filter(it -> run.hasUniqueValues() || run.markOf(it.write()).isPresent());
    return refusedWrite(counterexample)
        .or(() -> repeatedWrite(missing))
        .or(this::repeatedEnqueue)
        .or(() -> OvertakenCas.in(counterexample, run, this::lineageOf).map(this::overtakenCas))
        .or(() ->
            missing.map(it -> missedWrite(it, LostWrites.isLost(it.write(), counterexample, run))))
        .orElseGet(() -> rolesAlone(counterexample));
  }

  /** The writes whose values the wrong answer has. */
  private Stream<Operation> shownWrites() {
    return run.onObjectOf(wrong).filter(this::isShown);
  }

  private boolean isShown(Operation write) {
    return run.hasUniqueValues() && MissingWrite.isWrite(write) && MissingWrite.saw(wrong, write);
  }

  private Optional<Cause> refusedWrite(Counterexample counterexample) {
    // The operations of ballast are only in the counterexample.
    List<Operation> known =
        Stream.concat(run.onObjectOf(wrong), counterexample.core().stream()).toList();
    return known.stream()
        .filter(it -> it.isFailed() && isShown(it))
        // A compare-and-set may report a success without ever having found the value.
        .filter(write ->
            Stream.concat(run.history().stream(), known.stream())
                .anyMatch(it -> it.isOk() && !it.f().equals("cas") && MissingWrite.saw(it, write)))
        .findFirst()
        .map(write -> {
          addFailure(write);
          add(wrong, Station.ANSWERED, "answered with it" + role.phrase);
          return following(Cause.Kind.REFUSED_WRITE_APPLIED, write, lineageOf(write));
        });
  }

  /** If the history names no node, the client may have given up by itself. */
  private void addFailure(Operation write) {
    if (MissingWrite.nodeOf(write).isEmpty()) {
      long end = MissingWrite.end(write);
      steps.add(new Step(end, "the client", Station.ACKNOWLEDGED, "reported a failure"));
    } else {
      add(write, Station.ACKNOWLEDGED, "refused it");
    }
  }

  /** A value that an answer has twice, or that was written again on top of the missing write. */
  private Optional<Cause> repeatedWrite(Optional<MissingWrite> missing) {
    if (wrong.result() instanceof Collection<?> elements) {
      return shownWrites()
          .filter(it -> Collections.frequency(elements, MissingWrite.valueOf(it)) > 1)
          .findFirst()
          .map(write -> {
            add(wrong, Station.ANSWERED, "answered with it twice" + role.phrase);
            return following(Cause.Kind.APPLIED_TWICE, write, lineageOf(write));
          });
    }
    Operation older = shownWrites().findFirst().orElse(null);
    if (older == null || missing.isEmpty() || !sight.writesOnce()) {
      return Optional.empty();
    }
    String node = MissingWrite.nodeOf(wrong);
    Lineage ofMissing = lineageOf(missing.get().write());
    Lineage ofOlder = lineageOf(older);
    return ofOlder
        .repeatAt(node)
        .filter(repeat ->
            ofMissing.repeatAt(node).isEmpty()
                && ofMissing
                    .certain(Kind.WRITTEN, node)
                    .filter(it -> it.nanos() < repeat.nanos())
                    .isPresent())
        .map(repeat -> {
          String phrase = "wrote it to " + repeat.place() + " again, after ";
          add(repeat, Station.WRITTEN_AGAIN, phrase + describe(missing.get().write()));
          add(wrong, Station.ANSWERED, "answered with it" + role.phrase);
          return following(Cause.Kind.APPLIED_TWICE, older, ofOlder);
        });
  }

  /** An element that was taken twice, and that its node had written twice. */
  private Optional<Cause> repeatedEnqueue() {
    Operation enqueue =
        shownWrites().filter(it -> it.f().equals("enqueue")).findFirst().orElse(null);
    if (enqueue == null || !sight.writesOnce() || !wasTakenBefore(enqueue)) {
      return Optional.empty();
    }
    Lineage lineage = lineageOf(enqueue);
    return lineage
        .repeatAt(MissingWrite.nodeOf(wrong))
        .map(repeat -> {
          add(repeat, Station.WRITTEN_AGAIN, "wrote it to " + repeat.place() + " again");
          add(wrong, Station.ANSWERED, "answered with it again" + role.phrase);
          return following(Cause.Kind.APPLIED_TWICE, enqueue, lineage);
        });
  }

  private boolean wasTakenBefore(Operation enqueue) {
    return run.onObjectOf(wrong)
        .filter(it -> it.isOk() && !it.equals(wrong))
        .anyMatch(
            it -> MissingWrite.end(it) <= MissingWrite.end(wrong) && MissingWrite.saw(it, enqueue));
  }

  private Cause overtakenCas(OvertakenCas found) {
    add(
        found.cas(),
        Station.ACKNOWLEDGED,
        "acknowledged it, although %s had received %s between %s and it"
            .formatted(found.witness(), describe(found.between()), describe(found.expected())));
    if (!wrong.equals(found.cas())) {
      add(wrong, Station.ANSWERED, "gave the wrong answer" + role.phrase);
    }
    return following(Cause.Kind.CAS_OVERTAKEN, found.cas(), lineageOf(found.cas()));
  }

  private Lineage lineageOf(Operation write) {
    return new Lineage(run, sight, new MissingWrite(write, write), MissingWrite.end(wrong));
  }

  private Cause missedWrite(MissingWrite missing, boolean isLost) {
    Lineage lineage = new Lineage(run, sight, missing, MissingWrite.end(wrong));
    MissedWriteCause cause =
        new MissedWriteCause(run, leaders, missing, lineage, wrong, role, isLost);
    Cause.Kind kind = cause.classify();
    boolean isAcknowledged = missing.promise().equals(missing.write());
    String promise = isAcknowledged ? "acknowledged it" : "returned it to a read";
    if (kind == Cause.Kind.ACKED_UNREPLICATED) {
      promise +=
          ", when at most %d of %d nodes had it"
              .formatted(cause.receivedCopies(), run.nodes().size());
    } else if (kind == Cause.Kind.ACKED_UNSYNCED) {
      promise +=
          ", with at most %d of %d copies synced"
              .formatted(cause.syncedCopies(), run.nodes().size());
    }
    add(
        missing.promise(),
        isAcknowledged ? Station.ACKNOWLEDGED : Station.RETURNED,
        promise.replace("at most 0", "0"));
    for (String node : run.nodes()) {
      Optional<Step> discard =
          lineage
              .discardAt(node)
              .map(it -> new Step(it.nanos(), node, Station.DISCARDED, describeDiscard(it)));
      boolean crashMatters =
          node.equals(cause.source())
              || (Set.of(Cause.Kind.ACKED_UNSYNCED, Cause.Kind.LEADER_LACKED_IT).contains(kind)
                  && lineage.certainlyHad(node));
      discard
          .or(() ->
              cause.crashThatTookIt(node).filter(any -> crashMatters).map(it -> wentDown(node, it)))
          .ifPresent(steps::add);
    }
    if (kind == Cause.Kind.SKIPPED) {
      MarkSighting later = cause.receiptAfterGap().orElseThrow();
      add(
          later,
          Station.SKIPPED,
          "received the later value %d from %s".formatted(later.mark(), later.place()));
    }
    cause.relevantElection().ifPresent(this::addElection);
    add(
        wrong,
        Station.ANSWERED,
        "answered without it" + role.phrase + (cause.isSeenLater() ? "; a later read had it" : ""));
    return following(kind, missing.write(), lineage);
  }

  /** For counters, locks and transactions, whose changes have no value of their own. */
  private Cause rolesAlone(Counterexample counterexample) {
    String node = MissingWrite.nodeOf(wrong);
    long end = MissingWrite.end(wrong);
    long from =
        counterexample.core().stream()
            .filter(Operation::isOk)
            .mapToLong(MissingWrite::end)
            .filter(it -> it < end)
            .max()
            .orElse(wrong.invocation().time());
    Optional<FaultRecord> crash = run.crashOf(node, from, end);
    Optional<Leaders.Change> election =
        leaders
            .electionAt(end)
            .filter(it -> it.nanos() > from || role == AnsweringRole.FORMER_LEADER);
    crash.ifPresent(it -> steps.add(wentDown(node, it)));
    election.ifPresent(this::addElection);
    add(wrong, Station.ANSWERED, "gave the wrong answer" + role.phrase);
    return toCause(
        classOfRoles(counterexample, crash.isPresent(), election),
        /* subject= */ "",
        "the contradiction names no single write to follow");
  }

  /** One bug should have the same class in a counter as in a register, as far as roles show it. */
  private Cause.Kind classOfRoles(
      Counterexample counterexample, boolean hasRestarted, Optional<Leaders.Change> election) {
    if (role == AnsweringRole.FORMER_LEADER) {
      return Cause.Kind.FORMER_LEADER_ANSWERED;
    }
    // A search that finds no order does not tell whether anything is missing.
    if (counterexample.certificate() instanceof Certificate.NoOrder
        || !Symptoms.isMissingWrite(counterexample.certificate().anomalyName())) {
      return Cause.Kind.UNEXPLAINED;
    }
    if (hasRestarted) {
      return Cause.Kind.RESTARTED_WITHOUT_IT;
    }
    if (role == AnsweringRole.LEADER && election.filter(it -> !leaders.isFirst(it)).isPresent()) {
      return Cause.Kind.NEW_LEADER_ANSWERED;
    }
    // A follower only passes a change on to its leader.
    return role == AnsweringRole.FOLLOWER && !MissingWrite.isWrite(wrong)
        ? Cause.Kind.FOLLOWER_ANSWERED
        : Cause.Kind.UNEXPLAINED;
  }

  private static Step wentDown(String node, FaultRecord crash) {
    // A damage is proven only once the server has started again, which may take long.
    String verb = crash.fault().type().damagesFile() ? "had gone down: " : "went down: ";
    return new Step(
        RunFacts.downNanos(crash),
        node,
        Station.WENT_DOWN,
        (RunFacts.restartsWhenHealed(crash) ? "had restarted: " : verb)
            + crash.fault().type().label());
  }

  private void addElection(Leaders.Change election) {
    if (run.nodes().size() > 1) {
      String verb = election.nanos() > MissingWrite.end(wrong) ? "turned out to be" : "was";
      steps.add(
          new Step(election.nanos(), election.node(), Station.ELECTED, verb + " the new leader"));
    }
  }

  private void add(Operation operation, Station station, String phrase) {
    String node = MissingWrite.nodeOf(operation);
    steps.add(
        new Step(
            MissingWrite.end(operation), node.isEmpty() ? "the store" : node, station, phrase));
  }

  private void add(MarkSighting sighting, Station station, String phrase) {
    steps.add(new Step(sighting.nanos(), sighting.node(), station, phrase));
  }

  private static String describeDiscard(MarkSighting discard) {
    return Map.of(
            Kind.LOST_POWER,
            "lost it in a power loss",
            Kind.LOST_BY_FAILED_SYNC,
            "lost it in a failed sync",
            Kind.TRUNCATED,
            "lost it in a truncation")
        .getOrDefault(discard.kind(), "removed or replaced the last file with it");
  }

  private static String describe(Operation write) {
    Object value = MissingWrite.valueOf(write);
    return value instanceof Long ? write.f() + " " + value : write.f();
  }

  static String subjectOf(Operation write) {
    return describe(write) + (write.key() == null ? "" : " of key " + write.key());
  }

  /** Adds what each node did with the write. */
  private Cause following(Cause.Kind kind, Operation write, Lineage lineage) {
    long end = MissingWrite.end(wrong);
    for (String node : run.nodes()) {
      if (!lineage.mayHaveReceived(node, end)) {
        unseen.add(new Step(end, node, Station.RECEIVED, ""));
      }
      if (lineage.gotFromClient(node) && (lineage.seesLinks() || lineage.seesFiles())) {
        steps.add(new Step(write.invocation().time(), node, Station.RECEIVED, Cause.CLIENT));
      } else {
        lineage.certain(Kind.RECEIVED, node).ifPresent(it -> add(it, Station.RECEIVED, it.place()));
      }
      addFileStep(lineage, node, Kind.WRITTEN, Station.WRITTEN);
      addFileStep(lineage, node, Kind.SYNCED, Station.SYNCED);
    }
    return toCause(kind, subjectOf(write), blindSpot(write, lineage));
  }

  private void addFileStep(Lineage lineage, String node, Kind kind, Station station) {
    lineage
        .certain(kind, node)
        .filter(any -> kind != Kind.SYNCED || !lineage.mayHaveSyncedUnseen(node))
        .ifPresent(it -> add(it, station, it.place()));
    if (lineage.lacksInFiles(kind, node)) {
      unseen.add(new Step(MissingWrite.end(wrong), node, station, ""));
    }
  }

  private String blindSpot(Operation write, Lineage lineage) {
    if (run.markOf(write).isEmpty()) {
      return "this change has no value that Minos can follow";
    }
    List<String> places = new ArrayList<>();
    if (!lineage.seesLinks() && run.nodes().size() > 1) {
      places.add("links");
    }
    if (!lineage.seesFiles()) {
      places.add("files");
    }
    if (!places.isEmpty()) {
      return "Minos saw no values in "
          + String.join(" or ", places)
          + ": not watched, not in plain form, or never there";
    }
    return run.nodes().stream().anyMatch(lineage::mayHaveSyncedUnseen)
        ? "it may have been synced in a file that Minos cannot read"
        : "";
  }

  private Cause toCause(Cause.Kind kind, String subject, String blindSpot) {
    steps.sort(Comparator.comparingLong(Step::nanos).thenComparing(Step::station));
    return new Cause(
        kind, subject, run.nodes(), List.copyOf(steps), List.copyOf(unseen), blindSpot);
  }
}
