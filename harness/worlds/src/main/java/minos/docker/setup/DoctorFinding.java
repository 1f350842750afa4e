package minos.docker.setup;

import java.util.Locale;

/**
 * One thing that {@code minos doctor} has checked on this machine.
 *
 * @param remedy what to do; empty if nothing is missing
 */
public record DoctorFinding(Status status, String what, String detail, String remedy) {
  /** Whether the thing is available; UNKNOWN if that could not be checked. */
  public enum Status {
    OK,
    MISSING,
    UNKNOWN;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static DoctorFinding ok(String what, String detail) {
    return new DoctorFinding(Status.OK, what, detail, "");
  }

  static DoctorFinding missing(String what, String detail, String remedy) {
    return new DoctorFinding(Status.MISSING, what, detail, remedy);
  }

  static DoctorFinding unknown(String what, String detail, String remedy) {
    return new DoctorFinding(Status.UNKNOWN, what, detail, remedy);
  }
}
