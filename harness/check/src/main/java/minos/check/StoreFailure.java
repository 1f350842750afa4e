package minos.check;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A failure of the store that does not violate its model: clients may still have received correct
 * answers. Reports show its words instead of {@code UNKNOWN}.
 */
public enum StoreFailure {
  /** Clients still failed after all faults were healed. */
  DID_NOT_RECOVER("The store did not serve clients again after all faults were healed."),
  /** A server ended, or violated its protocol, without an injected fault. */
  SERVER_FAILED("A server failed by itself, without an injected fault.");

  private final String sentence;

  StoreFailure(String sentence) {
    this.sentence = sentence;
  }

  /** The name in tables and sentences: {@code did not recover}. */
  public String words() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** The name in JSON: {@code did-not-recover}. */
  public String label() {
    return words().replace(' ', '-');
  }

  /** The meaning, for readers who do not know Minos. */
  public String sentence() {
    return sentence;
  }

  /** The failure with these {@link #words}. */
  public static Optional<StoreFailure> named(String words) {
    return Arrays.stream(values()).filter(failure -> failure.words().equals(words)).findFirst();
  }

  /**
   * Creates a verdict in which {@link #in} finds this failure.
   *
   * @param checker its name
   * @param reasons at least one
   */
  public Verdict verdict(Validity validity, String checker, List<String> reasons) {
    Verdict self = new Verdict(validity, label(), reasons.subList(0, 1), List.of());
    return new Verdict(validity, checker, reasons, List.of(self));
  }

  /**
   * Finds the most serious failure in a verdict or its parts; empty if there is none, or if the
   * store violated its model, which is worse.
   */
  public static Optional<StoreFailure> in(Verdict verdict) {
    return hasViolation(verdict)
        ? Optional.empty()
        : Arrays.stream(values()).filter(failure -> failure.isIn(verdict)).findFirst();
  }

  private boolean isIn(Verdict verdict) {
    return verdict.checker().equals(label()) || verdict.parts().stream().anyMatch(this::isIn);
  }

  /** The first reason that a verdict or its parts give for this failure. */
  public Optional<String> reasonIn(Verdict verdict) {
    return verdict.checker().equals(label())
        ? verdict.reasons().stream().findFirst()
        : verdict.parts().stream().flatMap(part -> reasonIn(part).stream()).findFirst();
  }

  private static boolean hasViolation(Verdict verdict) {
    if (verdict.validity() != Validity.INVALID
        || Arrays.stream(values()).anyMatch(one -> one.label().equals(verdict.checker()))) {
      return false;
    }
    List<Verdict> invalid =
        verdict.parts().stream().filter(part -> part.validity() == Validity.INVALID).toList();
    return invalid.isEmpty() || invalid.stream().anyMatch(StoreFailure::hasViolation);
  }
}
