package minos.fault;

import java.util.Objects;
import java.util.stream.Stream;

/** Thrown if a selected fault exists, but the system does not support it in the chosen world. */
public final class FaultUnavailableException extends IllegalArgumentException {
  public FaultUnavailableException(String fault, String reason) {
    super("fault " + fault + " is not available here: " + reason);
  }

  /** Whether a failure or any of its causes is of this type. */
  public static boolean isCauseOf(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(FaultUnavailableException.class::isInstance);
  }
}
