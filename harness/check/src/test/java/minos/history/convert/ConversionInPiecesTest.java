package minos.history.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.history.Columns;
import minos.history.History;
import minos.history.Op;
import minos.history.convert.HistoryConverter.Conversion;
import minos.history.format.HistoryFormat;
import minos.history.read.HistoryReader;
import minos.history.read.LoadedHistory;
import minos.history.read.event.Ambiguity;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A conversion in pieces")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ConversionInPiecesTest {
  /** Operations whose meaning may depend on others: name, invocation, completion. */
  private static final List<String> OPERATIONS =
      """
      write | 'value':1 | 'value':1
      write | 'key':7,'value':1 | 'key':7,'value':1,'node':'n1'
      read | 'value':[7,null] | 'value':[7,1]
      write | 'value':[7,1] | 'value':[7,1]
      write | 'value':null | 'value':1
      write | 'value':null | 'value':2
      write | 'value':null,'a':1,'b':1 | 'value':null
      write | 'value':null,'a':1,'c':1 | 'value':null
      write | 'val':1 | 'val':1
      write | 'value':1,'id':1 | 'value':1
      write | 'value':1,'id':2 | 'value':1
      write | 'value':1,'ts':20 | 'value':1,'ts':20
      write | 'value':1,'ts':10 | 'value':1,'ts':10
      write | 'value':1 | 'value':1,'ok':true
      write | 'value':1 | 'value':1,'ok':false
      acquire | 'value':null | 'value':true
      acquire | 'value':null | 'value':false
      cas | 'value':[1,2] | 'value':false
      cas | 'value':[1,2] | 'value':0
      cas | 'value':[1,2] | 'value':1
      cas | 'value':2,'expected':1 | 'value':2
      """
          .lines()
          .toList();

  @TempDir private Path folder;

  @ParameterizedTest(name = "from {0}")
  @EnumSource(names = {"JSON_LINES", "EDN", "CSV"})
  void writes_the_same_as_one_of_the_whole_history(HistoryFormat from) throws Exception {
    StringWriter text = new StringWriter();
    var unused = HistoryConverter.write(Columns.of(concurrentHistory()), from, text);
    Path file = write(text.toString());

    for (HistoryFormat to : HistoryFormat.values()) {
      assertEquals(to != HistoryFormat.KV, isSameOrDeclined(file, to, 3_000), to::title);
    }
  }

  @ParameterizedTest(name = "with times: {0}")
  @ValueSource(booleans = {true, false})
  void is_declined_wherever_a_piece_would_mean_something_else_alone(boolean hasTimes)
      throws Exception {
    int accepted = 0;
    for (String first : OPERATIONS) {
      for (String second : OPERATIONS) {
        Path file = twoPieces(twice(first, hasTimes ? 0 : -1), twice(second, hasTimes ? 4 : -1));
        accepted += isSameOrDeclined(file, HistoryFormat.CSV, 999) ? 1 : 0;
      }
    }
    assertTrue(accepted > 10, accepted + " accepted");
  }

  @Test
  void is_declined_if_a_piece_contradicts_an_earlier_one() throws Exception {
    String invoke = "{'index':%d,'time':%d,'process':0,'type':'invoke','f':'write','value':1}\n";
    String ok = invoke.replace("invoke", "ok");
    String info = invoke.replace("invoke", "info");
    String first = invoke.formatted(1, 5) + ok.formatted(2, 6);

    assertTrue(isAccepted(first, invoke.formatted(3, 7)));
    assertFalse(isAccepted(ok.formatted(1, 5), ok.formatted(2, 6)));
    assertTrue(isAccepted(invoke.formatted(1, 5), ok.formatted(2, 6)));
    assertEquals(
        List.of(false, false, false, false, false, false),
        List.of(
            isAccepted(first, invoke.formatted(2, 7)),
            isAccepted(first, invoke.formatted(3, 5)),
            isAccepted(first, ok.formatted(3, 7)),
            isAccepted(invoke.formatted(1, 5), invoke.formatted(2, 6)),
            isAccepted(invoke.formatted(1, 5) + info.formatted(2, 6), invoke.formatted(3, 7)),
            isAccepted(
                "{:process 0, :type :invoke, :f :write, :value :a}\n",
                "{:process 1, :type :invoke, :f :write, :value 'a'}\n")));
  }

  @Test
  void fails_if_the_file_gets_another_column_between_its_two_readings() throws Exception {
    String plain = twice("write | 'value':1 | 'value':1", -1);
    Conversion conversion =
        HistoryConverter.inPieces(
                twoPieces(twice(OPERATIONS.getFirst(), 0), plain), HistoryFormat.CSV, 999)
            .orElseThrow();
    twoPieces(twice(OPERATIONS.getFirst(), 0), twice("write | 'value':1 | 'value':1,'node':1", 4));

    assertThrows(IOException.class, () -> conversion.writeTo(new StringWriter()));
  }

  private boolean isAccepted(String first, String second) throws Exception {
    return isSameOrDeclined(twoPieces(first, second), HistoryFormat.JSON_LINES, 999);
  }

  /** Returns whether the file was converted in pieces. */
  private static boolean isSameOrDeclined(Path file, HistoryFormat format, int pieceBytes)
      throws Exception {
    Optional<Conversion> inPieces = HistoryConverter.inPieces(file, format, pieceBytes);
    if (inPieces.isEmpty()) {
      return false;
    }
    String input = Files.readString(file);
    LoadedHistory whole = HistoryReader.load(file);
    StringWriter expected = new StringWriter();
    List<String> notes = new ArrayList<>();
    whole.notes().forEach(note -> notes.add(file + ": " + note));
    notes.addAll(HistoryConverter.write(whole.columns(), format, expected));
    StringWriter actual = new StringWriter();

    assertEquals(notes, inPieces.get().writeTo(actual), input);
    assertEquals(expected.toString(), actual.toString(), input);
    assertEquals(List.of(), whole.warnings(), input);
    assertTrue(
        whole.otherReadings().ambiguities().stream().allMatch(Ambiguity::isAboutUnit), input);
    return true;
  }

  /** The lines of an operation that happens twice; without times if the first one is negative. */
  private static String twice(String operation, int firstTime) {
    List<String> parts = List.of(operation.split(" \\| "));
    StringBuilder lines = new StringBuilder();
    for (int event = 0; event < 4; event++) {
      lines.append(
          "{%s'process':%d,'type':'%s','f':'%s',%s}\n"
              .formatted(
                  firstTime < 0 ? "" : "'time':" + (firstTime + event) + ",",
                  parts.get(1).hashCode() & 0xffff,
                  event % 2 == 0 ? "invoke" : "ok",
                  parts.getFirst(),
                  parts.get(1 + event % 2)));
    }
    return lines.toString();
  }

  /** Fills each text up to 1,000 bytes with a blank line. */
  private Path twoPieces(String first, String second) throws IOException {
    return write("%-999s\n%-999s\n".formatted(first, second).replace('\'', '"'));
  }

  private Path write(String text) throws IOException {
    return Files.writeString(folder.resolve("history"), text);
  }

  /**
   * Has operations that stay open over many pieces, timeouts, faults, and a field that comes late.
   */
  private static History concurrentHistory() {
    SplittableRandom random = new SplittableRandom(1);
    List<Op> ops = new ArrayList<>();
    @Nullable Op[] open = new Op[8];
    for (int index = 0; index < 1_000; index++) {
      int client = random.nextInt(index % 300 == 0 ? open.length : open.length / 2);
      Op invoked = open[client];
      Op op;
      if (index % 50 == 49) {
        op = new Op(index, index, Op.NEMESIS, Op.Type.INFO, "cut", null, "n1", Map.of());
      } else if (invoked == null) {
        Long value = index % 2 == 0 ? null : Long.valueOf(index);
        String f = value == null ? "read" : "write";
        op = new Op(index, index, index, Op.Type.INVOKE, f, "k" + index % 3, value, Map.of());
        open[client] = op;
      } else {
        Op.Type type = List.of(Op.Type.OK, Op.Type.FAIL, Op.Type.INFO).get(random.nextInt(3));
        Map<String, Object> fields = index > 900 ? Map.of("node", "n2") : Map.of();
        op = new Op(index, index, invoked.process(), type, invoked.f(), invoked.key(), 1L, fields);
        open[client] = null;
      }
      ops.add(op);
    }
    return new History(ops);
  }
}
