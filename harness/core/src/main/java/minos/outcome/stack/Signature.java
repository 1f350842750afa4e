package minos.outcome.stack;

import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import minos.secret.Masker;
import minos.text.Sha256;

/**
 * Identifies a finding regardless of seed, node, line numbers and Minos version.
 *
 * @param reason the message without numbers, addresses and folders
 * @param frames the function names from the stack trace
 */
public record Signature(String reason, List<String> frames) {
  /** Matches {@code /tmp/n2/} in {@code /tmp/n2/log}. */
  private static final Pattern FOLDERS = Pattern.compile("(?<![\\w.])\\.{0,2}/[\\w.@+/-]*/");

  private static final Pattern WORD = Pattern.compile("[\\w.+-]+");

  /**
   * Matches a lone letter from a to f, which is probably a hex number, as in ZooKeeper's {@code
   * epoch b}. Does not match "a" before a space, where it is the article.
   */
  private static final Pattern HEX_LETTER =
      Pattern.compile("(?<=[ =(])(?:[b-f](?= )|[a-f](?=[,;)]|$))");

  /** A list of masked numbers, such as {@code N, N, N}. */
  private static final Pattern NUMBERS = Pattern.compile("N(?:\\W{1,3}N\\b){1,100}");

  private static final Pattern SOURCE_LINE = Pattern.compile("\\w\\.(c|cc|cpp|h|go|rs):\\d");

  /** Matches in {@code table [orders]}, but not in {@code log[last]}. */
  private static final Pattern BRACKETED_NAME =
      Pattern.compile("(?<=\\W[\\[{])[\\w./-]+(?=[\\]}])");

  private static final int REASON_LENGTH_MAX = 200;

  /** Part of stored fingerprints, so only {@link #describe} can say it in other words. */
  private static final String WEAK_MARK = " (weak identity)";

  /** Turns {@code key k17 is missing in /tmp/n2/log} into {@code key N is missing in log}. */
  public static Signature of(String message, List<String> frames) {
    // First, since the masker would not recognize what the next steps leave of a secret.
    String withoutSecrets = Masker.secrets().mask(message, "N");
    String withoutFolders = FOLDERS.matcher(withoutSecrets).replaceAll("");
    String withoutHexLetters = HEX_LETTER.matcher(withoutFolders).replaceAll("N");
    String masked =
        WORD.matcher(withoutHexLetters)
            .replaceAll(
                word -> word.group().chars().anyMatch(Character::isDigit) ? "N" : word.group());
    String reason = NUMBERS.matcher(masked).replaceAll("N").replaceAll("\\s+", " ").strip();
    return new Signature(reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX)), frames);
  }

  /**
   * Like {@link #of}, but also leaves out time stamps. If the place of the error is known, names in
   * brackets are taken for data.
   */
  static Signature ofError(String message, List<String> frames) {
    String text = LogMessage.withoutTimeStamps(message);
    boolean hasPlace = !frames.isEmpty() || SOURCE_LINE.matcher(text).find();
    return of(hasPlace ? BRACKETED_NAME.matcher(text).replaceAll("N") : text, frames);
  }

  /**
   * Says so in the reason if there is only a signal, an exit code or a heading, which many bugs
   * share.
   */
  Signature markedIfWeak() {
    return frames.isEmpty() && !PrintedError.isInformative(reason) ? asWeak() : this;
  }

  public Signature asWeak() {
    return isWeak() ? this : new Signature(reason + WEAK_MARK, frames);
  }

  public boolean isWeak() {
    return reason.endsWith(WEAK_MARK);
  }

  /** A hash of the signature, as eight hex digits. */
  public String fingerprint() {
    return HexFormat.of().formatHex(Sha256.of(reason + "\n" + String.join("\n", frames)), 0, 4);
  }

  public String describe() {
    String text = reason.replace(WEAK_MARK, " (common to many bugs)");
    return frames.isEmpty() ? text : text + ", in " + String.join(", ", frames);
  }
}
