package minos.check.proof;

import static minos.check.proof.OperationFormatter.list;
import static minos.check.proof.OperationFormatter.phrase;
import static minos.check.proof.OperationFormatter.times;
import static minos.check.proof.OperationFormatter.value;
import static minos.check.proof.RealTimeOrder.began;
import static minos.check.proof.RealTimeOrder.ended;
import static minos.check.proof.RealTimeOrder.precedes;
import static minos.check.proof.Reference.Moment.at;

import java.util.ArrayList;
import java.util.List;
import minos.history.Operation;

/** Explains a certificate step by step: what each operation did, and why that is impossible. */
final class CertificateExplainer {
  /** If there are very many operations, only the last ones are named. */
  private static final int NAMED_MAX = 10;

  private CertificateExplainer() {}

  static List<Reason> of(Certificate certificate) {
    return switch (certificate) {
      case Certificate.Unfounded it -> unfounded(it);
      case Certificate.Overwritten it -> overwritten(it);
      case Certificate.CameBack it -> cameBack(it);
      case Certificate.Disagreement it -> disagreement(it);
      case Certificate.TakenTwice it -> takenTwice(it);
      case Certificate.Overtaken it -> overtaken(it);
      case Certificate.NeverEmpty it -> neverEmpty(it);
      case Certificate.PoppedFromBelow it -> poppedFromBelow(it);
      case Certificate.NotSmallest it -> notSmallest(it);
      case Certificate.HeldTwice it -> heldTwice(it);
      case Certificate.TokenFell it -> tokenFell(it);
      case Certificate.Lost it -> lost(it);
      case Certificate.Apart it -> apart(it);
      case Certificate.Shrunk it -> shrunk(it);
      case Certificate.Misordered it -> misordered(it);
      case Certificate.Miscounted it -> miscounted(it);
      case Certificate.NoOrder it -> noOrder(it);
      case Certificate.Told it -> List.of(ViolationExplainer.sentence(it));
    };
  }

  private static List<Reason> unfounded(Certificate.Unfounded it) {
    List<Reason> lines = new ArrayList<>(List.of(happened(it.finder())));
    it.puts().forEach(put -> lines.add(happened(put)));
    lines.add(
        Reason.of(
                "No operation, not even one of unknown outcome, had %s %s by then, and the object"
                    + " did not begin with it.")
            .formatted(OperationFormatter.put(it), value(it.value())));
    return lines;
  }

  private static List<Reason> overwritten(Certificate.Overwritten it) {
    String noun = it.finder().f();
    Reason origin =
        it.sources().isEmpty()
            ? Reason.of("The object began with %s, and no operation restored it.")
                .formatted(value(it.value()))
            : Reason.of("Origin of %s: %s.").formatted(value(it.value()), list(it.sources()));
    String gone =
        it.evidence() == Certificate.Overwritten.Evidence.READ
            ? "Then %s, so %s had been replaced at %s at the latest."
            : "Then %s, which replaced %s at %s at the latest.";
    return List.of(
        origin,
        Reason.of(gone).formatted(phrase(it.since()), value(it.value()), at(ended(it.since()))),
        Reason.of("The %s began only at %s. It must find that value or a newer one, but found %s.")
            .formatted(noun, at(began(it.finder())), value(it.value())));
  }

  private static List<Reason> cameBack(Certificate.CameBack it) {
    List<Reason> lines = new ArrayList<>();
    lines.add(
        Reason.of("%s, so by %s somebody had written %s.")
            .formatted(capital(phrase(it.seen())), at(ended(it.seen())), value(it.value())));
    if (!it.seen().equals(it.since())) {
      lines.add(Reason.of("Then ", phrase(it.since()), "."));
    }
    lines.add(
        Reason.of(
                "So %s had been replaced at %s at the latest. Yet an operation that began later, at"
                    + " %s, found it: %s. Nothing can have written it again.")
            .formatted(
                value(it.value()),
                at(ended(it.since())),
                at(began(it.finder())),
                phrase(it.finder())));
    return lines;
  }

  private static List<Reason> disagreement(Certificate.Disagreement it) {
    return List.of(
        happened(it.one()),
        happened(it.other()),
        Reason.of(
            "Whichever read came first, nobody can have written the other value in between."));
  }

  private static List<Reason> takenTwice(Certificate.TakenTwice it) {
    if (it.receivers().getLast().f().equals("acquire")) {
      return List.of(
          Reason.of("The lock was acquired %d times: %s.")
              .formatted(it.receivers().size(), list(it.receivers())),
          it.sources().isEmpty()
              ? Reason.of("Nobody ever released it.")
              : Reason.of("It was released less often in between: %s.")
                  .formatted(list(it.sources())));
    }
    Reason sources = Reason.of(it.sources().isEmpty() ? "" : ": ", list(it.sources()));
    return List.of(
        Reason.of("%s was there %s%s.").formatted(value(it.value()), times(it.times()), sources),
        Reason.of("But %d operations took it: %s.")
            .formatted(it.receivers().size(), list(it.receivers())));
  }

  private static List<Reason> overtaken(Certificate.Overtaken it) {
    Reason ahead;
    if (it.later().isPresent()) {
      ahead =
          Reason.of(
              "the value ahead was still in the queue, and came out only when ",
              phrase(it.later().get()));
    } else if (it.open().isEmpty()) {
      ahead = Reason.of("nobody had dequeued the value ahead");
    } else {
      ahead =
          Reason.of("at most %d of the %d values ahead can have been dequeued: %s")
              .formatted(it.open().size(), it.ahead().size(), list(it.open()));
    }
    return List.of(
        Reason.of("Acknowledged first: %s. Only then did another enqueue begin: %s.")
            .formatted(list(it.ahead()), phrase(it.enqueue())),
        Reason.of("But %s. By then, at %s, %s.")
            .formatted(phrase(it.dequeue()), at(ended(it.dequeue())), ahead));
  }

  private static List<Reason> neverEmpty(Certificate.NeverEmpty it) {
    Operation take = it.dequeue();
    return List.of(
        Reason.of("%s, so the %s must have been empty at some moment between %s and %s.")
            .formatted(
                capital(phrase(take)),
                OperationFormatter.container(take),
                at(began(take)),
                new Reference.Moment(ended(take), "")),
        Reason.of(
                "But it always held some value that had been put in before and was taken out later"
                    + " or never: %s.")
            .formatted(list(it.inside())));
  }

  private static List<Reason> poppedFromBelow(Certificate.PoppedFromBelow it) {
    List<Reason> lines = new ArrayList<>();
    it.pushes().forEach(push -> lines.add(happened(push)));
    it.pops().forEach(pop -> lines.add(happened(pop)));
    lines.add(
        Reason.of(
                "From index %d on, at least one of these values was always in the stack, but none"
                    + " of them can have been at the bottom all that time.")
            .formatted(ended(it.pushes().getFirst())));
    return lines;
  }

  private static List<Reason> notSmallest(Certificate.NotSmallest it) {
    List<Reason> lines = new ArrayList<>();
    it.inside().forEach(operation -> lines.add(happened(operation)));
    lines.add(happened(it.dequeue()));
    lines.add(Reason.of("A smaller value was in the queue at every moment of that dequeue."));
    return lines;
  }

  private static List<Reason> heldTwice(Certificate.HeldTwice it) {
    return List.of(
        happened(it.first()),
        happened(it.second()),
        Reason.of("Whichever came first, nobody can have released the lock before the other."));
  }

  private static List<Reason> tokenFell(Certificate.TokenFell it) {
    return precedes(it.earlier(), it.later())
        ? List.of(
            acknowledged(it.earlier()),
            Reason.of("A later acquire, begun at %s, returned no greater token: %s.")
                .formatted(at(began(it.later())), phrase(it.later())))
        : List.of(
            happened(it.earlier()),
            happened(it.later()),
            Reason.of("No token is given out twice."));
  }

  private static List<Reason> lost(Certificate.Lost it) {
    Reason added = acknowledged(it.add());
    if (!it.read().f().equals("read")) {
      return List.of(
          added,
          Reason.of(
                  "An operation that began later, at %s, did not find it: %s. Nothing can have"
                      + " removed %s in between.")
              .formatted(at(began(it.read())), phrase(it.read()), argument(it.add())));
    }
    return List.of(
        added,
        Reason.of(
                "A later read, begun at %s, must find %s, since nobody can have removed it, but it"
                    + " found %s.")
            .formatted(at(began(it.read())), argument(it.add()), value(it.read().result())));
  }

  private static List<Reason> apart(Certificate.Apart it) {
    return List.of(
        happened(it.one()),
        happened(it.other()),
        Reason.of(
            "Whichever read came first, the other read must have found the same elements and"
                + " possibly more."));
  }

  private static List<Reason> shrunk(Certificate.Shrunk it) {
    return List.of(
        acknowledged(it.earlier()),
        Reason.of("A later read, begun at %s, found less: %s. But nothing is ever removed.")
            .formatted(at(began(it.later())), phrase(it.later())));
  }

  private static List<Reason> misordered(Certificate.Misordered it) {
    return List.of(
        acknowledged(it.first()),
        Reason.of("A later operation began at %s: %s.")
            .formatted(at(began(it.second())), phrase(it.second())),
        Reason.of("But %s: it found %s without %s before it.")
            .formatted(phrase(it.read()), argument(it.second()), argument(it.first())));
  }

  private static List<Reason> miscounted(Certificate.Miscounted it) {
    List<Reason> lines = new ArrayList<>();
    it.since().map(CertificateExplainer::happened).ifPresent(lines::add);
    lines.add(happened(it.read()));
    String since = it.since().isPresent() ? " since that read" : "";
    if (it.count() < 0) {
      lines.add(Reason.of("No number of additions gives that count."));
    } else if (it.isTooMany()) {
      lines.add(
          Reason.of("But only %d additions had begun by then%s, so the count cannot be higher.")
              .formatted(it.count(), since));
    } else if (it.since().isPresent()) {
      lines.add(
          Reason.of("The second read began after the first returned, so it must not find less."));
    } else {
      lines.add(
          Reason.of("But at least %d additions were acknowledged before it began.")
              .formatted(it.count()));
    }
    return lines;
  }

  private static List<Reason> noOrder(Certificate.NoOrder it) {
    List<Operation> others =
        it.operations().stream().filter(operation -> !operation.equals(it.refused())).toList();
    int earlier = Math.max(0, others.size() - NAMED_MAX);
    List<Reason> lines = new ArrayList<>();
    if (earlier > 0) {
      lines.add(Reason.of("%,d earlier operations are not listed.").formatted(earlier));
    }
    others.subList(earlier, others.size()).forEach(other -> lines.add(happened(other)));
    lines.add(happened(it.refused()));
    return lines;
  }

  private static Reason happened(Operation operation) {
    return Reason.of(capital(phrase(operation)), ".");
  }

  private static Reason acknowledged(Operation operation) {
    return Reason.of("%s, acknowledged at %s.")
        .formatted(capital(phrase(operation)), at(ended(operation)));
  }

  private static String argument(Operation operation) {
    return value(operation.invocation().value());
  }

  private static Reason capital(Reason phrase) {
    return phrase.mapTexts(text -> text.replaceFirst("^process", "Process"));
  }
}
