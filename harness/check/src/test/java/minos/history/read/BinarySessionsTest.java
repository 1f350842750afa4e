package minos.history.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A binary file with sessions of transactions")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BinarySessionsTest {
  private static final long INITIAL = 0xbebeebeeL;

  @Test
  void of_dbcop_has_the_accesses_that_succeeded() throws Exception {
    LoadedHistory history = read(dbcop());

    assertEquals(
        List.of(
            "0 ok [[w, 1, 7], [r, 2, null]]",
            "1 fail [[w, 1, 9]]",
            "1 ok [[r, 1, 7], [w, 3, 0], [r, 3, 0]]"),
        ends(history));
    assertTrue(!history.columns().hasRealTime());
  }

  @Test
  void of_dbcop_loses_only_a_last_transaction_that_was_cut_short() throws Exception {
    byte[] whole = dbcop();

    LoadedHistory history = read(Arrays.copyOf(whole, whole.length - 5));

    assertEquals(2, ends(history).size());
    assertTrue(history.warnings().getFirst().contains("ends too early"));
  }

  @Test
  void of_Cobra_has_the_number_of_a_write_as_its_value() throws Exception {
    ByteArrayOutputStream logs = new ByteArrayOutputStream();
    record(logs, 'S', 1);
    record(logs, 'W', 501, 8, 77);
    record(logs, 'R', INITIAL, INITIAL, 9, 0);
    record(logs, 'C', 1);
    logs.write('\n');
    record(logs, 'S', 2);
    record(logs, 'R', 1, 501, 8, 77);
    record(logs, 'C', 2);
    record(logs, 'S', 3);
    record(logs, 'W', 502, 8, 78);

    assertEquals(
        List.of("0 ok [[w, 8, 501], [r, 9, null]]", "1 info [[w, 8, 502]]", "1 ok [[r, 8, 501]]"),
        ends(read(logs.toByteArray())));
  }

  @Test
  void says_where_it_is_damaged() throws IOException {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    record(log, 'S', 1);
    record(log, 'C', 1);
    while (log.size() < 1 << 16) {
      record(log, 'S', 2);
      record(log, 'C', 2);
    }
    log.write('?');

    MalformedHistoryException malformed =
        assertThrows(MalformedHistoryException.class, () -> read(log.toByteArray()));

    assertEquals("h:1:" + (log.size() + 1) + ": unknown record 63", malformed.getMessage());
  }

  private static byte[] dbcop() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    for (long parameter : new long[] {0, 2, 3, 2, 2}) {
      number(file, parameter);
    }
    for (String text :
        List.of("PostgreSQL", "2021-10-05T10:00:00+08:00", "2021-10-05T10:00:01+08:00")) {
      number(file, text.length());
      file.writeBytes(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }
    number(file, 2);
    number(file, 1);
    number(file, 3);
    access(file, true, 1, 7, true);
    access(file, false, 2, 0, true);
    access(file, true, 2, 8, false);
    file.write(1);
    number(file, 2);
    number(file, 3);
    access(file, false, 1, 7, true);
    access(file, true, 3, 0, true);
    access(file, false, 3, 0, true);
    file.write(1);
    number(file, 1);
    access(file, true, 1, 9, true);
    file.write(0);
    return file.toByteArray();
  }

  private static void access(
      ByteArrayOutputStream file, boolean write, long register, long value, boolean success) {
    file.write(write ? 1 : 0);
    number(file, register);
    number(file, value);
    file.write(success ? 1 : 0);
  }

  private static void number(ByteArrayOutputStream file, long value) {
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      file.write((int) (value >> shift));
    }
  }

  private static void record(ByteArrayOutputStream file, char letter, long... numbers)
      throws IOException {
    DataOutputStream out = new DataOutputStream(file);
    out.writeByte(letter);
    for (long number : numbers) {
      out.writeLong(number);
    }
  }

  /** Process, outcome and steps of each transaction, in the order of its session. */
  private static List<String> ends(LoadedHistory history) {
    return history.columns().history().operations().stream()
        .map(operation ->
            operation.process()
                + " "
                + operation
                    .completion()
                    .orElseThrow()
                    .type()
                    .name()
                    .toLowerCase(java.util.Locale.ROOT)
                + " "
                + operation.completion().orElseThrow().value())
        .sorted()
        .toList();
  }

  private static LoadedHistory read(byte[] bytes) throws IOException, MalformedHistoryException {
    return HistoryReader.load(new ByteArrayInputStream(bytes), "h", false, FieldNames.DEFAULT);
  }
}
