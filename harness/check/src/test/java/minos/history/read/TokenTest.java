package minos.history.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import minos.history.ColumnsBuilder;
import minos.history.read.text.FastScanner;
import minos.history.read.text.LineReader;
import minos.history.read.text.Token;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Reading eight bytes at a time")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TokenTest {
  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void finds_a_token_exactly_where_a_string_begins_with_it() {
    FastScanner scanner = new FastScanner(new ColumnsBuilder().values());
    for (int round = 0; round < 20_000; round++) {
      String token = text("aaaaaaaaaaab", 1 + random.nextInt(Token.LENGTH_MAX));
      String text = text("aaaaaaaaaaab", random.nextInt(30));
      int end = random.nextInt(text.length() + 1);
      int from = random.nextInt(end + 1);
      scanner.reset(text.getBytes(StandardCharsets.ISO_8859_1), from, end);
      boolean isNext = text.substring(from, end).startsWith(token);

      assertEquals(isNext, scanner.tryConsume(new Token(token)), token + " in " + text);
      assertEquals(from + (isNext ? token.length() : 0), scanner.position);
    }
  }

  @Test
  void finds_the_first_newline_among_bytes_that_differ_from_it_in_one_bit() {
    for (int round = 0; round < 20_000; round++) {
      String text = text("\n\u000b\u008a\u00ff\0\taaaaaa", random.nextInt(30));
      int end = random.nextInt(text.length() + 1);
      int from = random.nextInt(end + 1);

      assertEquals(
          (text.substring(0, end) + "\n").indexOf('\n', from),
          LineReader.findNewline(text.getBytes(StandardCharsets.ISO_8859_1), from, end));
    }
  }

  private String text(String letters, int length) {
    StringBuilder text = new StringBuilder();
    random.ints(length, 0, letters.length()).forEach(at -> text.append(letters.charAt(at)));
    return text.toString();
  }
}
