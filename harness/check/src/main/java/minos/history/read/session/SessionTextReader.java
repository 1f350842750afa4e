package minos.history.read.session;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.history.format.MalformedHistoryException;
import minos.history.read.event.HistoryAssembler;
import minos.history.read.event.InvalidInputHandler;
import org.jspecify.annotations.Nullable;

/**
 * Reads two text formats in which recorders write sessions of transactions. PolySI has a line for
 * each access, {@code r(key,value,session,transaction)}. dbcop has transactions such as {@code
 * [x:=1 y==2 z==?]}, followed by {@code !} if aborted, and dashes between sessions. All keys hold 0
 * at first.
 */
public final class SessionTextReader {
  private static final Pattern POLYSI_ACCESS =
      Pattern.compile(
          "(?<kind>[rw])\\((?<key>\\d{1,18}),(?<value>\\d{1,18}),"
              + "(?<session>\\d{1,18}),(?<transaction>-1|\\d{1,18})\\)");
  private static final Pattern DBCOP_TRANSACTION =
      Pattern.compile("\\[(?<steps>[^\\[\\]]+)\\](?<abortMark>!?)");
  private static final Pattern DBCOP_STEP =
      Pattern.compile("(?<key>\\w+)(?<operator>:=|==)(?<value>\\d{1,18}|\\?)");

  /** In PolySI's format, the id that the Plume checker gives to all aborted transactions. */
  private static final long ABORTED_ID = -1;

  private final SessionHistoryBuilder transactions = new SessionHistoryBuilder();
  private final Map<Long, Long> sessionByTransaction = new LinkedHashMap<>();
  private final Map<Long, List<List<@Nullable Object>>> accessesByTransaction =
      new LinkedHashMap<>();

  private final InvalidInputHandler problems;
  private long dbcopSession;

  private SessionTextReader(InvalidInputHandler problems) {
    this.problems = problems;
  }

  /** Whether the first bytes of a file are in PolySI's or dbcop's format. */
  public static boolean matchesFormat(byte[] firstBytes) {
    String firstLine =
        new String(firstBytes, StandardCharsets.UTF_8)
            .lines()
            .map(String::strip)
            .filter(SessionTextReader::hasContent)
            .findFirst()
            .orElse("");
    return POLYSI_ACCESS.matcher(firstLine).matches()
        || (DBCOP_TRANSACTION.matcher(firstLine).lookingAt()
            && DBCOP_STEP.matcher(firstLine).find());
  }

  public static HistoryAssembler load(InputStream in, InvalidInputHandler problems)
      throws IOException, MalformedHistoryException {
    SessionTextReader reader = new SessionTextReader(problems);
    BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    long lineNumber = 0;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      reader.read(line.strip(), ++lineNumber);
    }
    reader.addPolySiTransactions();
    reader.transactions.treatZeroAsInitial();
    return reader.transactions.build();
  }

  private void read(String line, long lineNumber) throws MalformedHistoryException {
    Matcher access = POLYSI_ACCESS.matcher(line);
    if (access.matches()) {
      collectPolySiAccess(access);
    } else if (line.matches("-+")) {
      dbcopSession++;
    } else if (line.startsWith("[")) {
      parseDbcopTransactions(line, lineNumber);
    } else if (hasContent(line)) {
      throw malformed(lineNumber);
    }
  }

  private static boolean hasContent(String line) {
    return !line.isEmpty() && !line.startsWith("//") && !line.startsWith("#");
  }

  private void collectPolySiAccess(Matcher access) {
    long key = Long.parseLong(access.group("key"));
    long value = Long.parseLong(access.group("value"));
    long transaction = Long.parseLong(access.group("transaction"));
    sessionByTransaction.put(transaction, Long.parseLong(access.group("session")));
    accessesByTransaction
        .computeIfAbsent(transaction, unused -> new ArrayList<>())
        .add(Arrays.asList(access.group("kind"), key, value));
  }

  private void addPolySiTransactions() {
    for (Map.Entry<Long, List<List<@Nullable Object>>> transaction :
        accessesByTransaction.entrySet()) {
      long id = transaction.getKey();
      transactions.add(
          sessionByTransaction.getOrDefault(id, 0L),
          transaction.getValue(),
          /* isCommitted= */ id != ABORTED_ID);
    }
  }

  private void parseDbcopTransactions(String line, long lineNumber)
      throws MalformedHistoryException {
    Matcher transaction = DBCOP_TRANSACTION.matcher(line);
    int at = 0;
    while (at < line.length()) {
      if (!transaction.find(at) || !line.substring(at, transaction.start()).isBlank()) {
        throw malformed(lineNumber);
      }
      List<List<@Nullable Object>> steps = new ArrayList<>();
      for (String text : transaction.group("steps").strip().split("\\s+", -1)) {
        Matcher step = DBCOP_STEP.matcher(text);
        if (!step.matches()) {
          throw malformed(lineNumber);
        }
        String value = step.group("value");
        steps.add(
            Arrays.asList(
                step.group("operator").equals(":=") ? "w" : "r",
                step.group("key"),
                value.equals("?") ? null : Long.valueOf(value)));
      }
      transactions.add(
          dbcopSession, steps, /* isCommitted= */ transaction.group("abortMark").isEmpty());
      at = transaction.end();
    }
  }

  private MalformedHistoryException malformed(long line) {
    return new MalformedHistoryException(
        problems.file(),
        line,
        /* column= */ 1,
        "expected an access such as r(key,value,session,transaction), or a transaction such as"
            + " [x:=1 y==2]");
  }
}
