package minos.history.read;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A file beyond the limits")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HistoryLimitsTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"process\": \"|a line of more than 50 MB, the limit",
        "0 :invoke :write \"|a line of more than 50 MB, the limit",
        "{:process \"|a word or text of more than 50 MB, the limit",
        "process,type,f;\"|a cell of more than 50 MB, the limit",
      })
  @Tag("computing")
  void is_refused_with_the_limit(String begin, String message) {
    InputStream in =
        new SequenceInputStream(
            new ByteArrayInputStream(begin.replace(';', '\n').getBytes(StandardCharsets.UTF_8)),
            new Endless());

    MalformedHistoryException refused =
        assertThrows(
            MalformedHistoryException.class,
            () -> HistoryReader.load(in, "h", false, FieldNames.DEFAULT));

    assertTrue(String.valueOf(refused.getMessage()).contains(message), refused.getMessage());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":*}|1,000",
        "[{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":*}]|1,000",
        "process,type,f,value;0,invoke,write,*|1,000",
        "{:process 0 :type :invoke :f :write :value *}|500",
        "0 :invoke :write *|500",
      })
  void is_refused_with_the_number_of_nested_brackets(String text, String limit) {
    String nested = text.replace(';', '\n').replace("*", "[".repeat(2_000) + "]".repeat(2_000));
    InputStream in = new ByteArrayInputStream(nested.getBytes(StandardCharsets.UTF_8));

    MalformedHistoryException refused =
        assertThrows(
            MalformedHistoryException.class,
            () -> HistoryReader.load(in, "h", false, FieldNames.DEFAULT));

    assertTrue(
        String.valueOf(refused.getMessage())
            .endsWith("more than " + limit + " nested brackets, the limit"),
        refused.getMessage());
  }

  @Test
  @Tag("computing")
  void is_refused_although_escapes_divide_its_string() {
    String text = "{:process \"" + ("x".repeat(1 << 20) + "\\n").repeat(51);
    InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));

    MalformedHistoryException refused =
        assertThrows(
            MalformedHistoryException.class,
            () -> HistoryReader.load(in, "h", false, FieldNames.DEFAULT));

    assertTrue(
        String.valueOf(refused.getMessage()).contains("more than 50 MB"), refused.getMessage());
  }

  /** The letter x without end. */
  private static final class Endless extends InputStream {
    @Override
    public int read() {
      return 'x';
    }

    @Override
    public int read(byte[] bytes, int from, int length) {
      Arrays.fill(bytes, from, from + length, (byte) 'x');
      return length;
    }
  }
}
