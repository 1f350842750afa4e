package minos.recorded;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import minos.history.Columns;
import minos.history.format.FieldNames;
import minos.history.read.HistoryReader;

/** Recorded histories whose operations follow one another. */
public final class SequentialHistory {
  private SequentialHistory() {}

  /**
   * Each operation is {@code f argument -> result} in EDN; {@code failed} may precede it, and
   * further fields may follow a value. The result defaults to the argument.
   */
  public static Columns of(String operations) {
    StringBuilder edn = new StringBuilder();
    for (String operation : operations.split(";", -1)) {
      if (operation.isBlank()) {
        continue;
      }
      String[] parts = operation.replace("failed ", "").split("->", -1);
      String[] call = parts[0].strip().split(" ", 2);
      String argument = call.length == 1 ? "nil" : call[1];
      edn.append(event("invoke", call[0], argument));
      edn.append(
          event(
              operation.contains("failed ") ? "fail" : "ok",
              call[0],
              parts.length == 1 ? argument : parts[1]));
    }
    return parse(edn.toString());
  }

  /** A history in any format that Minos reads. */
  public static Columns parse(String text) {
    var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    return assertDoesNotThrow(
            () -> HistoryReader.load(in, "h", /* lenient= */ false, FieldNames.DEFAULT))
        .columns();
  }

  private static String event(String type, String f, String value) {
    return "{:process 0 :type :" + type + " :f :" + f + " :value " + value + "}\n";
  }
}
