package minos.outcome;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A failure of the store that does not violate its model: clients may still have received correct
 * answers. Reports show the failure's name instead of {@code UNKNOWN}.
 */
public enum StoreFailure {
  /** Clients still failed after all faults were healed. */
  DID_NOT_RECOVER(
      "The store, or one of its nodes, did not serve clients again after all faults were healed."),
  /** A server exited without an injected fault, or violated its protocol. */
  SERVER_FAILED("A server crashed, or violated its protocol.");

  private final String explanation;

  StoreFailure(String explanation) {
    this.explanation = explanation;
  }

  /** The name in tables and sentences: {@code did not recover}. */
  public String displayName() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** The name in JSON: {@code did-not-recover}. */
  public String label() {
    return displayName().replace(' ', '-');
  }

  /** The meaning, for readers who do not know Minos. */
  public String explanation() {
    return explanation;
  }

  /** Finds a failure by its {@linkplain #displayName display name}. */
  public static Optional<StoreFailure> byDisplayName(String displayName) {
    return Arrays.stream(values())
        .filter(failure -> failure.displayName().equals(displayName))
        .findFirst();
  }

  /** The failure that a finding of this check indicates; empty for an ordinary violation. */
  public static Optional<StoreFailure> forCheck(RunCheck check) {
    return Optional.ofNullable(
        Map.of(RunCheck.RECOVERY, DID_NOT_RECOVER, RunCheck.NODES, SERVER_FAILED).get(check));
  }
}
