package minos.fault;

import java.util.Objects;
import java.util.stream.Stream;

/** Thrown if a selected fault exists, but the system cannot have it in its world. */
public final class FaultUnavailableException extends IllegalArgumentException {
  public FaultUnavailableException(String fault, String reason) {
    super("fault " + fault + " is not available here: " + reason);
  }

  /** Whether this is why something failed. */
  public static boolean caused(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(FaultUnavailableException.class::isInstance);
  }
}
