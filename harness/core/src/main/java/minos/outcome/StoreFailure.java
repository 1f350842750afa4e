package minos.outcome;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A failure of the store that does not violate its model: clients may still have received correct
 * answers. Reports show its words instead of {@code UNKNOWN}.
 */
public enum StoreFailure {
  /** Clients still failed after all faults were healed. */
  DID_NOT_RECOVER("The store did not serve clients again after all faults were healed."),
  /** A server ended, or violated its protocol, although no fault had ended it. */
  SERVER_FAILED("A server crashed, or violated its protocol.");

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

  /** What a finding of a check is called; empty if it is a violation like any other. */
  public static Optional<StoreFailure> foundBy(RunCheck check) {
    return Optional.ofNullable(
        Map.of(RunCheck.RECOVERY, DID_NOT_RECOVER, RunCheck.NODES, SERVER_FAILED).get(check));
  }
}
