package minos.quarantine;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import minos.yaml.YamlFields;

/**
 * A known failure, which does not fail a suite until the quarantine expires.
 *
 * @param owner who will fix the failure
 * @param reason of the failure, with the issue
 * @param expires the last day of the quarantine
 * @param where file and line
 */
public record Quarantine(
    Target target, String owner, String reason, LocalDate expires, String where) {
  public static final String KEY = "quarantine";
  private static final String FINDING = "finding";
  private static final String CASES = "cases";
  private static final int SUGGESTED_DAYS = 30;

  /** What a quarantine covers. */
  public sealed interface Target {}

  /** Any failure of the cases whose names match. */
  public record Cases(String pattern) implements Target {}

  /**
   * @param store whose description has the entry; empty for one of a suite, which applies to all
   */
  public record OneFinding(String fingerprint, Optional<String> store) implements Target {}

  public static List<Quarantine> inSuite(YamlFields root) {
    return root.parts(KEY).stream()
        .map(part -> part.has(CASES) ? ofCases(part) : ofFinding(part, Optional.empty()))
        .toList();
  }

  public static List<Quarantine> inDescription(YamlFields root, String store) {
    return root.parts(KEY).stream().map(part -> ofFinding(part, Optional.of(store))).toList();
  }

  private static Quarantine ofCases(YamlFields part) {
    if (part.has(FINDING)) {
      throw part.error(CASES, "cannot be combined with 'finding'; drop it");
    }
    part.requireKnownKeys(CASES, "owner", "reason", "expires");
    return parse(part, new Cases(part.required(CASES, "'*.lock *'")));
  }

  private static Quarantine ofFinding(YamlFields part, Optional<String> store) {
    part.requireKnownKeys(FINDING, "owner", "reason", "expires");
    part.matching(FINDING, "[0-9a-f]{8}", "expected the eight hex digits that a suite prints");
    return parse(part, new OneFinding(part.required(FINDING, "03bcd4a4"), store));
  }

  private static Quarantine parse(YamlFields part, Target target) {
    String expires = part.required("expires", "2027-01-31");
    try {
      return new Quarantine(
          target,
          part.required("owner", "storage"),
          part.required("reason", "'#123: leases'"),
          LocalDate.parse(expires),
          part.place());
    } catch (DateTimeParseException e) {
      throw part.error("expires", "is '" + expires + "'; write a date like 2027-01-31");
    }
  }

  /**
   * The entry that accepts a finding. Without quotes, editors take {@code 1234e567} for a number.
   */
  public static String lineToPaste(String fingerprint, LocalDate today) {
    return "- {finding: \"%s\", owner: TEAM, reason: \"ISSUE\", expires: %s}"
        .formatted(fingerprint, today.plusDays(SUGGESTED_DAYS));
  }

  /** The pattern of the names of its cases; empty if it names a finding. */
  public Optional<String> cases() {
    return target instanceof Cases(String pattern) ? Optional.of(pattern) : Optional.empty();
  }

  public boolean covers(String store, String fingerprint) {
    return target instanceof OneFinding one
        && one.fingerprint().equals(fingerprint)
        && one.store().orElse(store).equals(store);
  }

  public boolean isExpired(LocalDate today) {
    return today.isAfter(expires);
  }

  /** Such as {@code quarantined until 2026-12-31 for storage: #123 lease reads}. */
  public String sentence() {
    return "quarantined until " + expires + " for " + owner + ": " + reason;
  }

  /** Says what to do once it has expired. */
  public String expirySentence() {
    String covered =
        switch (target) {
          case Cases cases -> cases.pattern();
          case OneFinding one -> one.fingerprint();
        };
    return "The quarantine of '%s' expired on %s: %s must fix the failure (%s), or extend the quarantine in %s."
        .formatted(covered, expires, owner, reason, where);
  }
}
