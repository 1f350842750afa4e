package minos.suite;

import java.util.HexFormat;
import minos.text.Sha256;

/** Identifies a violation, so that the same one is recognized in later suites. */
public final class ViolationFingerprint {
  private static final int BYTES = 4;

  private ViolationFingerprint() {}

  /**
   * Returns the fingerprint: eight hex digits.
   *
   * @param anomaly the kind of violation
   * @param circumstances its fault, and the role of its node
   * @param system with its version and planted flaws
   */
  public static String of(String anomaly, String circumstances, String system) {
    return HexFormat.of()
        .formatHex(Sha256.of(String.join("\n", anomaly, circumstances, system)), 0, BYTES);
  }
}
