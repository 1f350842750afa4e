package minos.check.knossos;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minos.check.Budget;
import minos.check.Verdict;
import minos.check.knossos.KnossosRequest.UnsupportedByKnossosException;
import minos.history.Columns;
import org.jspecify.annotations.Nullable;

/**
 * Checks histories with Knossos, Jepsen's checker, for a second opinion. Knossos runs in its own
 * JVM, which is killed if it does not answer in time and started again for the next object.
 */
public final class Knossos implements AutoCloseable {
  /** The checker name in the verdicts of Knossos. */
  static final String NAME = "knossos";

  private static final long START_TIMEOUT_MILLIS = 60_000;

  /** Time that Knossos gets beyond its own limit before it is killed. */
  private static final long GRACE_MILLIS = 5_000;

  private final String classPath;
  private final long heapBytes;
  private final long graceMillis;
  private @Nullable KnossosProcess runningProcess;

  /**
   * Creates a checker without starting its JVM.
   *
   * @param classPath the class path of Knossos and Clojure
   * @param heapBytes the JVM's maximum heap size
   */
  public Knossos(String classPath, long heapBytes) {
    this(classPath, heapBytes, GRACE_MILLIS);
  }

  Knossos(String classPath, long heapBytes, long graceMillis) {
    this.classPath = classPath;
    this.heapBytes = heapBytes;
    this.graceMillis = graceMillis;
  }

  /**
   * Starts the JVM of Knossos, unless it is running.
   *
   * @throws KnossosMissingException if Knossos is not on the class path
   */
  public synchronized void start() throws KnossosMissingException {
    ensureStarted();
  }

  /**
   * Checks each object separately, like {@code minos.check.linear}. Concurrent calls run one at a
   * time.
   *
   * @throws KnossosMissingException if Knossos is not on the class path
   */
  public synchronized Verdict check(Columns columns, KnossosModel model, Budget budget)
      throws KnossosMissingException {
    start();
    boolean hasOnlyNemesisEvents = columns.keys() == 0 && !columns.isEmpty();
    if (hasOnlyNemesisEvents) {
      return Verdict.valid(NAME);
    }
    long startNanos = budget.nanoClock().getAsLong();
    Columns.ByKey byKey = columns.byKey();
    List<Verdict> keyVerdicts = new ArrayList<>();
    for (int keyIndex = 0; keyIndex < columns.keys(); keyIndex++) {
      int[] events = byKey.eventsOf(keyIndex);
      Object key = columns.keyAt(keyIndex);
      String verdictName = key == null ? NAME : NAME + " key " + key;
      long spentMillis = (budget.nanoClock().getAsLong() - startNanos) / 1_000_000;
      long remainingMillis = budget.time().toMillis() - spentMillis;
      keyVerdicts.add(checkObject(verdictName, columns, events, model, remainingMillis));
    }
    return Verdict.of(NAME, keyVerdicts);
  }

  private Verdict checkObject(
      String name, Columns columns, int[] events, KnossosModel model, long timeoutMillis)
      throws KnossosMissingException {
    if (timeoutMillis <= 0) {
      return Verdict.unknown(name, "Knossos had no time left; raise --check-budget.");
    }
    try {
      Optional<String> request = KnossosRequest.buildLine(columns, events, model, timeoutMillis);
      if (request.isEmpty()) {
        return Verdict.valid(name);
      }
      KnossosProcess process = ensureStarted();
      process.send(request.get());
      return parseVerdict(name, process.awaitAnswer(timeoutMillis + graceMillis));
    } catch (UnsupportedByKnossosException e) {
      return Verdict.unknown(name, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      close();
      return Verdict.unknown(name, String.valueOf(e.getMessage()));
    }
  }

  /** Parses an answer line: a status word, then optionally a space and details. */
  private static Verdict parseVerdict(String name, String answer) {
    String status = answer.split(" ", 2)[0];
    String detail = answer.substring(Math.min(answer.length(), status.length() + 1));
    return switch (status) {
      case "valid" -> Verdict.valid(name);
      case "invalid" -> Verdict.invalid(name, "Knossos cannot linearize " + detail + ".");
      case "unknown" -> Verdict.unknown(name, "Knossos gave up: " + detail + ".");
      default -> Verdict.unknown(name, "unrecognized response from Knossos: " + answer);
    };
  }

  private KnossosProcess ensureStarted() throws KnossosMissingException {
    KnossosProcess existing = runningProcess;
    if (existing != null) {
      return existing;
    }
    try {
      KnossosProcess started = new KnossosProcess(classPath, heapBytes);
      runningProcess = started;
      String greeting = started.awaitAnswer(START_TIMEOUT_MILLIS);
      if (greeting.equals("ready")) {
        return started;
      }
      close();
      throw new KnossosMissingException(
          "Knossos or one of its dependencies is missing from the class path %s: %s"
              .formatted(classPath, greeting.replaceFirst("^missing ", "")));
    } catch (IOException e) {
      close();
      throw new KnossosMissingException(
          "Knossos cannot be started with the class path " + classPath + ": " + e.getMessage());
    }
  }

  /** Stops the JVM; it is started again when needed. */
  @Override
  public synchronized void close() {
    if (runningProcess != null) {
      runningProcess.close();
      runningProcess = null;
    }
  }
}
