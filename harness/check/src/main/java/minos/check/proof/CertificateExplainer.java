package minos.check.proof;

import static minos.check.proof.OperationFormatter.formatList;
import static minos.check.proof.OperationFormatter.formatTimes;
import static minos.check.proof.OperationFormatter.phrase;
import static minos.check.proof.OperationFormatter.value;
import static minos.check.proof.RealTimeOrder.completedAt;
import static minos.check.proof.RealTimeOrder.invokedAt;
import static minos.check.proof.RealTimeOrder.precedes;
import static minos.check.proof.Reference.Moment.moment;

import java.util.ArrayList;
import java.util.List;
import minos.history.Operation;

/** Explains the proof of a violation: what each operation did, and why that is impossible. */
final class CertificateExplainer {
  /** If there are very many operations, only the last ones are named. */
  private static final int LISTED_MAX = 10;

  private CertificateExplainer() {}

  static List<Reason> explain(Certificate certificate) {
    return switch (certificate) {
      case Certificate.UnwrittenValue it -> unwrittenValue(it);
      case Certificate.Overwritten it -> overwritten(it);
      case Certificate.Reappeared it -> reappeared(it);
      case Certificate.Disagreement it -> disagreement(it);
      case Certificate.RemovedTooOften it -> removedTooOften(it);
      case Certificate.Overtaken it -> overtaken(it);
      case Certificate.NeverEmpty it -> neverEmpty(it);
      case Certificate.PoppedFromBelow it -> poppedFromBelow(it);
      case Certificate.NotSmallest it -> notSmallest(it);
      case Certificate.HeldTwice it -> heldTwice(it);
      case Certificate.TokenDidNotIncrease it -> tokenDidNotIncrease(it);
      case Certificate.Lost it -> lost(it);
      case Certificate.IncompatibleReads it -> incompatibleReads(it);
      case Certificate.Shrunk it -> shrunk(it);
      case Certificate.Misordered it -> misordered(it);
      case Certificate.Miscounted it -> miscounted(it);
      case Certificate.NoOrder it -> noOrder(it);
      case Certificate.InProse it -> List.of(ViolationExplainer.sentence(it));
    };
  }

  private static List<Reason> unwrittenValue(Certificate.UnwrittenValue certificate) {
    List<Reason> lines = new ArrayList<>(List.of(describe(certificate.reader())));
    certificate.writes().forEach(write -> lines.add(describe(write)));
    lines.add(
        Reason.format(
            "No operation, not even one of unknown outcome, had %s %s by then, and the object"
                + " did not begin with it.",
            OperationFormatter.verbForWrite(certificate), value(certificate.value())));
    return lines;
  }

  private static List<Reason> overwritten(Certificate.Overwritten certificate) {
    String operationName = certificate.reader().f();
    Reason origin =
        certificate.sources().isEmpty()
            ? Reason.format(
                "The object began with %s, and no operation restored it.",
                value(certificate.value()))
            : Reason.format(
                "Origin of %s: %s.", value(certificate.value()), formatList(certificate.sources()));
    String replacedFormat =
        certificate.evidence() == Certificate.Overwritten.Evidence.READ
            ? "Then %s, so %s had been replaced at %s at the latest."
            : "Then %s, which replaced %s at %s at the latest.";
    return List.of(
        origin,
        Reason.format(
            replacedFormat,
            phrase(certificate.intervening()),
            value(certificate.value()),
            moment(completedAt(certificate.intervening()))),
        Reason.format(
            "The %s began only at %s. It must find a newer value, but still found %s.",
            operationName, moment(invokedAt(certificate.reader())), value(certificate.value())));
  }

  private static List<Reason> reappeared(Certificate.Reappeared certificate) {
    List<Reason> lines = new ArrayList<>();
    lines.add(
        Reason.format(
            "%s, so by %s somebody had written %s.",
            capitalize(phrase(certificate.earlierRead())),
            moment(completedAt(certificate.earlierRead())),
            value(certificate.value())));
    // A compare-and-set both reads the value and replaces it.
    if (!certificate.earlierRead().equals(certificate.intervening())) {
      lines.add(Reason.of("Then ", phrase(certificate.intervening()), "."));
    }
    lines.add(
        Reason.format(
            "So %s had been replaced at %s at the latest. Yet an operation that began later, at"
                + " %s, found it: %s. Nothing can have written it again.",
            value(certificate.value()),
            moment(completedAt(certificate.intervening())),
            moment(invokedAt(certificate.reader())),
            phrase(certificate.reader())));
    return lines;
  }

  private static List<Reason> disagreement(Certificate.Disagreement certificate) {
    return List.of(
        describe(certificate.one()),
        describe(certificate.other()),
        Reason.of(
            "Whichever read came first, nobody can have written the other value in between."));
  }

  private static List<Reason> removedTooOften(Certificate.RemovedTooOften certificate) {
    boolean isAboutLock = certificate.removals().getLast().f().equals("acquire");
    if (isAboutLock) {
      List<Operation> releases = certificate.sources();
      return List.of(
          Reason.format(
              "The lock was acquired %d times: %s.",
              certificate.removals().size(), formatList(certificate.removals())),
          releases.isEmpty()
              ? Reason.of("Nobody ever released it.")
              : Reason.format(
                  "But it was released at most %s in between: %s.",
                  formatTimes(releases.size()), formatList(releases)));
    }
    Reason sourcesSuffix =
        Reason.of(certificate.sources().isEmpty() ? "" : ": ", formatList(certificate.sources()));
    return List.of(
        Reason.format(
            "%s was there %s%s.",
            value(certificate.value()), formatTimes(certificate.timesAdded()), sourcesSuffix),
        Reason.format(
            "But %d operations took it: %s.",
            certificate.removals().size(), formatList(certificate.removals())));
  }

  private static List<Reason> overtaken(Certificate.Overtaken certificate) {
    Reason fateOfValuesAhead;
    if (certificate.eventualDequeue().isPresent()) {
      fateOfValuesAhead =
          Reason.of(
              "the value ahead was still in the queue, and came out only when ",
              phrase(certificate.eventualDequeue().get()));
    } else if (certificate.openDequeues().isEmpty()) {
      fateOfValuesAhead = Reason.of("nobody had dequeued the value ahead");
    } else {
      fateOfValuesAhead =
          Reason.format(
              "at most %d of the %d values ahead can have been dequeued: %s",
              certificate.openDequeues().size(),
              certificate.earlierEnqueues().size(),
              formatList(certificate.openDequeues()));
    }
    return List.of(
        Reason.format(
            "Acknowledged first: %s. Only then did another enqueue begin: %s.",
            formatList(certificate.earlierEnqueues()), phrase(certificate.enqueue())),
        Reason.format(
            "But %s. By then, at %s, %s.",
            phrase(certificate.dequeue()),
            moment(completedAt(certificate.dequeue())),
            fateOfValuesAhead));
  }

  private static List<Reason> neverEmpty(Certificate.NeverEmpty certificate) {
    Operation removal = certificate.dequeue();
    // Printed without the word "index", like the 9 in "between index 6 and 9".
    Reference end = new Reference.Moment(completedAt(removal), /* prefix= */ "");
    return List.of(
        Reason.format(
            "%s, so the %s must have been empty at some moment between %s and %s.",
            capitalize(phrase(removal)),
            OperationFormatter.containerName(removal),
            moment(invokedAt(removal)),
            end),
        Reason.format(
            "But it always held some value that had been put in before and was taken out later"
                + " or never: %s.",
            formatList(certificate.addsAndRemovals())));
  }

  private static List<Reason> poppedFromBelow(Certificate.PoppedFromBelow certificate) {
    List<Reason> lines = new ArrayList<>();
    certificate.pushes().forEach(push -> lines.add(describe(push)));
    certificate.pops().forEach(pop -> lines.add(describe(pop)));
    lines.add(
        Reason.format(
            "From index %d on, at least one of these values was always in the stack, so one"
                + " of them must have stayed at the bottom throughout. But none of them was in"
                + " the stack for that whole time.",
            completedAt(certificate.pushes().getFirst())));
    return lines;
  }

  private static List<Reason> notSmallest(Certificate.NotSmallest certificate) {
    List<Reason> lines = new ArrayList<>();
    certificate.addsAndRemovals().forEach(operation -> lines.add(describe(operation)));
    lines.add(describe(certificate.dequeue()));
    lines.add(Reason.of("A smaller value was in the queue at every moment of that dequeue."));
    return lines;
  }

  private static List<Reason> heldTwice(Certificate.HeldTwice certificate) {
    return List.of(
        describe(certificate.first()),
        describe(certificate.second()),
        Reason.of("Whichever came first, nobody can have released the lock before the other."));
  }

  private static List<Reason> tokenDidNotIncrease(Certificate.TokenDidNotIncrease certificate) {
    return precedes(certificate.earlier(), certificate.later())
        ? List.of(
            describeAcknowledged(certificate.earlier()),
            Reason.format(
                "A later acquire, begun at %s, returned no greater token: %s.",
                moment(invokedAt(certificate.later())), phrase(certificate.later())))
        : List.of(
            describe(certificate.earlier()),
            describe(certificate.later()),
            Reason.of("Both got the same token, but tokens must be unique."));
  }

  private static List<Reason> lost(Certificate.Lost certificate) {
    Reason added = describeAcknowledged(certificate.add());
    boolean isLookupOfOneElement = !certificate.read().f().equals("read");
    if (isLookupOfOneElement) {
      return List.of(
          added,
          Reason.format(
              "An operation that began later, at %s, did not find it: %s. Nothing can have"
                  + " removed %s in between.",
              moment(invokedAt(certificate.read())),
              phrase(certificate.read()),
              argument(certificate.add())));
    }
    return List.of(
        added,
        Reason.format(
            "A later read, begun at %s, must find %s, since nobody can have removed it, but it"
                + " found %s.",
            moment(invokedAt(certificate.read())),
            argument(certificate.add()),
            value(certificate.read().result())));
  }

  private static List<Reason> incompatibleReads(Certificate.IncompatibleReads certificate) {
    return List.of(
        describe(certificate.one()),
        describe(certificate.other()),
        Reason.of(
            "Whichever read came first, the other read must have found the same elements and"
                + " possibly more."));
  }

  private static List<Reason> shrunk(Certificate.Shrunk certificate) {
    return List.of(
        describeAcknowledged(certificate.earlier()),
        Reason.format(
            "A later read, begun at %s, found less: %s. But nothing is ever removed.",
            moment(invokedAt(certificate.later())), phrase(certificate.later())));
  }

  private static List<Reason> misordered(Certificate.Misordered certificate) {
    return List.of(
        describeAcknowledged(certificate.first()),
        Reason.format(
            "A later operation began at %s: %s.",
            moment(invokedAt(certificate.second())), phrase(certificate.second())),
        Reason.format(
            "But %s: it found %s without %s before it.",
            phrase(certificate.read()),
            argument(certificate.second()),
            argument(certificate.first())));
  }

  private static List<Reason> miscounted(Certificate.Miscounted certificate) {
    List<Reason> lines = new ArrayList<>();
    certificate.baseline().map(CertificateExplainer::describe).ifPresent(lines::add);
    lines.add(describe(certificate.read()));
    String sinceBaseline = certificate.baseline().isPresent() ? " since that read" : "";
    boolean isUnreachableCount = certificate.bound() < 0;
    if (isUnreachableCount) {
      lines.add(Reason.of("No number of additions gives that count."));
    } else if (certificate.isTooHigh()) {
      lines.add(
          Reason.format(
              "But only %d additions had begun by then%s, too few for that count.",
              certificate.bound(), sinceBaseline));
    } else if (certificate.baseline().isPresent()) {
      lines.add(
          Reason.of(
              "The second read began after the first returned, so it must not count fewer"
                  + " additions."));
    } else {
      lines.add(
          Reason.format(
              "But at least %d additions were acknowledged before it began.", certificate.bound()));
    }
    return lines;
  }

  private static List<Reason> noOrder(Certificate.NoOrder certificate) {
    Operation nonLinearizable = certificate.refused();
    List<Operation> others =
        certificate.operations().stream()
            .filter(operation -> !operation.equals(nonLinearizable))
            .toList();
    int omittedCount = Math.max(0, others.size() - LISTED_MAX);
    List<Reason> lines = new ArrayList<>();
    if (omittedCount > 0) {
      lines.add(Reason.format("%,d earlier operations are not listed.", omittedCount));
    }
    others.subList(omittedCount, others.size()).forEach(other -> lines.add(describe(other)));
    lines.add(describe(nonLinearizable));
    return lines;
  }

  private static Reason describe(Operation operation) {
    return Reason.of(capitalize(phrase(operation)), ".");
  }

  private static Reason describeAcknowledged(Operation operation) {
    return Reason.format(
        "%s, acknowledged at %s.", capitalize(phrase(operation)), moment(completedAt(operation)));
  }

  private static String argument(Operation operation) {
    return value(operation.argument());
  }

  private static Reason capitalize(Reason phrase) {
    return phrase.mapStrings(text -> text.replaceFirst("^process", "Process"));
  }
}
