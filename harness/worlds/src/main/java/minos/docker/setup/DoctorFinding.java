package minos.docker.setup;

import java.util.Locale;

/**
 * The result of one check by {@code minos doctor}.
 *
 * @param remedy what to do; empty if nothing is missing
 */
public record DoctorFinding(Status status, String subject, String detail, String remedy) {
  /** Whether the subject is available; UNKNOWN if it could not be checked. */
  public enum Status {
    OK,
    MISSING,
    UNKNOWN;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static DoctorFinding ok(String subject, String detail) {
    return new DoctorFinding(Status.OK, subject, detail, /* remedy= */ "");
  }

  static DoctorFinding missing(String subject, String detail, String remedy) {
    return new DoctorFinding(Status.MISSING, subject, detail, remedy);
  }

  static DoctorFinding unknown(String subject, String detail, String remedy) {
    return new DoctorFinding(Status.UNKNOWN, subject, detail, remedy);
  }
}
