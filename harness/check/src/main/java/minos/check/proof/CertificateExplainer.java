package minos.check.proof;

import static minos.check.proof.OperationFormatter.list;
import static minos.check.proof.OperationFormatter.phrase;
import static minos.check.proof.OperationFormatter.times;
import static minos.check.proof.OperationFormatter.value;
import static minos.check.proof.RealTimeOrder.began;
import static minos.check.proof.RealTimeOrder.ended;
import static minos.check.proof.RealTimeOrder.precedes;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import minos.history.Operation;

/** Explains a certificate step by step: what each operation did, and why that is impossible. */
final class CertificateExplainer {
  /** If there are very many operations, only the last ones are named. */
  private static final int NAMED_MAX = 10;

  private CertificateExplainer() {}

  static List<String> of(Certificate certificate) {
    List<String> lines = new ArrayList<>();
    lines.add("Cause: " + certificate.rule() + ".");
    lines.addAll(steps(certificate));
    return lines;
  }

  private static List<String> steps(Certificate certificate) {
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

  private static List<String> unfounded(Certificate.Unfounded it) {
    List<String> lines = new ArrayList<>(List.of(happened(it.finder())));
    it.puts().forEach(put -> lines.add(happened(put)));
    lines.add(
        "No operation, not even one of unknown outcome, had %s %s by then, and the object did not begin with it."
            .formatted(OperationFormatter.put(it), value(it.value())));
    return lines;
  }

  private static List<String> overwritten(Certificate.Overwritten it) {
    String noun = it.finder().f();
    String origin =
        it.sources().isEmpty()
            ? "The object began with %s, and no operation restored it.".formatted(value(it.value()))
            : "Origin of %s: %s.".formatted(value(it.value()), list(it.sources()));
    String gone =
        it.evidence() == Certificate.Overwritten.Evidence.READ
            ? "Then %s, so %s had been replaced at index %d at the latest."
            : "Then %s, which replaced %s at index %d at the latest.";
    return List.of(
        origin,
        gone.formatted(phrase(it.since()), value(it.value()), ended(it.since())),
        "The %s began only at index %d. It must find that value or a newer one, but found %s."
            .formatted(noun, began(it.finder()), value(it.value())));
  }

  private static List<String> cameBack(Certificate.CameBack it) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s, so by index %d somebody had written %s."
            .formatted(capital(phrase(it.seen())), ended(it.seen()), value(it.value())));
    if (!it.seen().equals(it.since())) {
      lines.add("Then " + phrase(it.since()) + ".");
    }
    lines.add(
        "So %s had been replaced at index %d at the latest. Yet an operation that began later, at index %d, found it: %s. Nothing can have written it again."
            .formatted(
                value(it.value()), ended(it.since()), began(it.finder()), phrase(it.finder())));
    return lines;
  }

  private static List<String> disagreement(Certificate.Disagreement it) {
    return List.of(
        happened(it.one()),
        happened(it.other()),
        "Whichever read came first, nobody can have written the other value in between.");
  }

  private static List<String> takenTwice(Certificate.TakenTwice it) {
    if (it.receivers().getLast().f().equals("acquire")) {
      return List.of(
          "The lock was acquired %d times: %s."
              .formatted(it.receivers().size(), list(it.receivers())),
          it.sources().isEmpty()
              ? "Nobody ever released it."
              : "It was released less often in between: %s.".formatted(list(it.sources())));
    }
    String sources = it.sources().isEmpty() ? "" : ": " + list(it.sources());
    return List.of(
        "%s was there %s%s.".formatted(value(it.value()), times(it.times()), sources),
        "But %d operations took it: %s.".formatted(it.receivers().size(), list(it.receivers())));
  }

  private static List<String> overtaken(Certificate.Overtaken it) {
    String ahead;
    if (it.later().isPresent()) {
      ahead =
          "the value ahead was still in the queue, and came out only when "
              + phrase(it.later().get());
    } else if (it.open().isEmpty()) {
      ahead = "nobody had dequeued the value ahead";
    } else {
      ahead =
          "at most %d of the %d values ahead can have been dequeued: %s"
              .formatted(it.open().size(), it.ahead().size(), list(it.open()));
    }
    return List.of(
        "Acknowledged first: %s. Only then did another enqueue begin: %s."
            .formatted(list(it.ahead()), phrase(it.enqueue())),
        "But %s. By then, at index %d, %s."
            .formatted(phrase(it.dequeue()), ended(it.dequeue()), ahead));
  }

  private static List<String> neverEmpty(Certificate.NeverEmpty it) {
    Operation take = it.dequeue();
    return List.of(
        "%s, so the %s must have been empty at some moment between index %d and %d."
            .formatted(
                capital(phrase(take)),
                OperationFormatter.container(take),
                began(take),
                ended(take)),
        "But it always held some value that had been put in before and was taken out later or never: %s."
            .formatted(list(it.inside())));
  }

  private static List<String> poppedFromBelow(Certificate.PoppedFromBelow it) {
    List<String> lines = new ArrayList<>();
    it.pushes().forEach(push -> lines.add(happened(push)));
    it.pops().forEach(pop -> lines.add(happened(pop)));
    lines.add(
        "From index %d on, at least one of these values was always in the stack, but none of them can have been at the bottom all that time."
            .formatted(ended(it.pushes().getFirst())));
    return lines;
  }

  private static List<String> notSmallest(Certificate.NotSmallest it) {
    List<String> lines = new ArrayList<>();
    it.inside().forEach(operation -> lines.add(happened(operation)));
    lines.add(happened(it.dequeue()));
    lines.add("A smaller value was in the queue at every moment of that dequeue.");
    return lines;
  }

  private static List<String> heldTwice(Certificate.HeldTwice it) {
    return List.of(
        happened(it.first()),
        happened(it.second()),
        "Whichever came first, nobody can have released the lock before the other.");
  }

  private static List<String> tokenFell(Certificate.TokenFell it) {
    return precedes(it.earlier(), it.later())
        ? List.of(
            acknowledged(it.earlier()),
            "A later acquire, begun at index %d, returned no greater token: %s."
                .formatted(began(it.later()), phrase(it.later())))
        : List.of(happened(it.earlier()), happened(it.later()), "No token is given out twice.");
  }

  private static List<String> lost(Certificate.Lost it) {
    String added = acknowledged(it.add());
    if (!it.read().f().equals("read")) {
      return List.of(
          added,
          "An operation that began later, at index %d, did not find it: %s. Nothing can have removed %s in between."
              .formatted(began(it.read()), phrase(it.read()), argument(it.add())));
    }
    return List.of(
        added,
        "A later read, begun at index %d, must find %s, since nobody can have removed it, but"
                .formatted(began(it.read()), argument(it.add()))
            + " it found %s.".formatted(value(OperationEffects.result(it.read()))));
  }

  private static List<String> apart(Certificate.Apart it) {
    return List.of(
        happened(it.one()),
        happened(it.other()),
        "Whichever read came first, the other read must have found the same elements and possibly"
            + " more.");
  }

  private static List<String> shrunk(Certificate.Shrunk it) {
    return List.of(
        acknowledged(it.earlier()),
        "A later read, begun at index %d, found less: %s. But nothing is ever removed."
            .formatted(began(it.later()), phrase(it.later())));
  }

  private static List<String> misordered(Certificate.Misordered it) {
    return List.of(
        acknowledged(it.first()),
        "A later operation began at index %d: %s."
            .formatted(began(it.second()), phrase(it.second())),
        "But %s: it found %s without %s before it."
            .formatted(phrase(it.read()), argument(it.second()), argument(it.first())));
  }

  private static List<String> miscounted(Certificate.Miscounted it) {
    List<String> lines = new ArrayList<>();
    it.since().map(CertificateExplainer::happened).ifPresent(lines::add);
    lines.add(happened(it.read()));
    String since = it.since().isPresent() ? " since that read" : "";
    if (it.count() < 0) {
      lines.add("No number of additions gives that count.");
    } else if (it.isTooMany()) {
      lines.add(
          "But only %d additions had begun by then%s, so the count cannot be higher."
              .formatted(it.count(), since));
    } else if (it.since().isPresent()) {
      lines.add("The second read began after the first returned, so it must not find less.");
    } else {
      lines.add(
          "But at least %d additions were acknowledged before it began.".formatted(it.count()));
    }
    return lines;
  }

  private static List<String> noOrder(Certificate.NoOrder it) {
    List<Operation> others =
        it.operations().stream().filter(operation -> !operation.equals(it.refused())).toList();
    int earlier = Math.max(0, others.size() - NAMED_MAX);
    List<String> lines = new ArrayList<>();
    if (earlier > 0) {
      lines.add("%,d earlier operations are not listed.".formatted(earlier));
    }
    others.subList(earlier, others.size()).forEach(other -> lines.add(happened(other)));
    lines.add(happened(it.refused()));
    return lines;
  }

  private static String happened(Operation operation) {
    return capital(phrase(operation)) + ".";
  }

  private static String acknowledged(Operation operation) {
    return "%s, acknowledged at index %d.".formatted(capital(phrase(operation)), ended(operation));
  }

  private static String argument(Operation operation) {
    return value(operation.invocation().value());
  }

  private static String capital(String sentence) {
    return sentence.substring(0, 1).toUpperCase(Locale.ROOT) + sentence.substring(1);
  }
}
