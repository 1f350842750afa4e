package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import minos.cli.TestCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("minos check --follow")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CheckFollowTest {
  private static final String WROTE_3 =
      line(0, 0, "invoke", "write", "3") + line(1, 0, "ok", "write", "3");

  @TempDir private Path folder;

  @Test
  void ends_at_the_first_contradiction_and_reads_no_further() {
    TestCommandLine.Result result = follow(WROTE_3 + reads(2, 4) + reads(500, 3), new Endless());

    assertEquals(1, result.code(), result.err());
    assertTrue(result.out().startsWith("-: NOT LINEARIZABLE · register · "), result.out());
    assertTrue(result.out().contains("process 1 read 4 (ops 2-3)"), result.out());
  }

  @Test
  void judges_all_if_there_is_an_end() {
    TestCommandLine.Result result = follow(WROTE_3 + reads(2, 3), InputStream.nullInputStream());

    assertEquals(0, result.code(), result.err());
    assertTrue(
        result
            .out()
            .startsWith("-: LINEARIZABLE · register · 2 ops (2 ok, 0 fail, 0 info) · 1 key"),
        result.out());
  }

  @Test
  void counts_as_unknown_what_never_returned_and_leaves_out_a_last_line_cut_short() {
    String begun = line(2, 5, "invoke", "write", "4");

    TestCommandLine.Result result =
        follow(WROTE_3 + begun + "{\"index\":3,", InputStream.nullInputStream());

    assertTrue(result.out().contains("2 ops (1 ok, 0 fail, 1 info)"), result.out() + result.err());
    assertTrue(result.err().contains("-:4: the last line is truncated"), result.err());
  }

  @Test
  void takes_blank_lines_and_text_in_UTF_16_as_files_are_taken() {
    byte[] wide = ("\r\n" + WROTE_3 + "\n" + reads(2, 4)).getBytes(StandardCharsets.UTF_16);

    TestCommandLine.Result result = follow("", new ByteArrayInputStream(wide));

    assertEquals(1, result.code(), result.err());
  }

  @Test
  void names_the_line_that_is_malformed() {
    TestCommandLine.Result result = follow(WROTE_3 + "hello\n", InputStream.nullInputStream());

    assertEquals(254, result.code());
    assertTrue(result.err().contains("-:3:1: not JSON"), result.err());
    String twice = follow(WROTE_3 + WROTE_3, InputStream.nullInputStream()).err();
    assertTrue(twice.contains("-:3:1: index 0 follows index 1"), twice);
  }

  @Test
  void is_refused_without_a_model_or_for_a_file() {
    TestCommandLine shell = TestCommandLine.withoutDocker();

    assertTrue(shell.run("check", "--follow", "-").err().contains("--follow needs --model NAME"));
    assertTrue(
        shell
            .run("check", "--follow", "--model", "register", "a.jsonl")
            .err()
            .contains("--follow reads standard input only"));
  }

  /**
   * Some go on with appends while writes are open; others show late whether the objects held the
   * empty text at first.
   */
  @ParameterizedTest
  @CsvSource({
    "1, 0 put b; 1 append c; 1 ok c; 1 cas b c; 2 get; 0 ok b; 2 ok bc; 1 ok",
    "0, 0 delete; 2 put c; 2 ok c; 1 get; 0 ok; 2 append b; 2 info b; 1 ok b",
    "0, 0 put b; 1 put c; 1 ok c; 1 append d; 0 ok b; 1 ok d",
    "0, 0 get; 0 ok EMPTY; 0 append b; 0 ok b; 1 get; 1 ok b",
    "1, 0 get; 0 ok EMPTY; 0 append b; 0 ok b; 1 get; 1 ok c",
    "1, 0 get; 0 ok EMPTY; 0 delete; 0 ok; 1 get; 1 ok",
    "1, 0 get; 0 ok EMPTY; 1 put EMPTY; 1 ok EMPTY"
  })
  void gives_the_verdict_of_the_whole_file_for_key_values(int code, String events)
      throws IOException {
    String lines = lines(events);
    Path file = Files.writeString(folder.resolve("history.jsonl"), lines);

    assertEquals(
        code,
        TestCommandLine.withoutDocker()
            .run("check", "--model", "key-value", file.toString())
            .code());
    TestCommandLine.Result result = follow("key-value", lines, InputStream.nullInputStream());
    assertEquals(code, result.code(), result.out() + result.err());
  }

  /** Events 0.3 s apart. */
  private static String lines(String events) {
    Map<String, String> invoked = new HashMap<>();
    StringBuilder lines = new StringBuilder();
    int index = 0;
    for (String event : events.split("; ", -1)) {
      String[] words = event.split(" ", -1);
      boolean ends = words[1].equals("ok") || words[1].equals("info");
      String f = ends ? invoked.getOrDefault(words[0], "") : words[1];
      invoked.put(words[0], f);
      String value =
          switch (words.length) {
            case 2 -> "null";
            case 3 -> "\"" + words[2].replace("EMPTY", "") + "\"";
            default -> "[\"" + words[2] + "\",\"" + words[3] + "\"]";
          };
      String type = ends ? words[1] : "invoke";
      lines.append(line(index, 300L * index, Integer.parseInt(words[0]), type, f, value));
      index++;
    }
    return lines.toString();
  }

  /** Whoever reads from it would wait for ever. */
  private static final class Endless extends InputStream {
    @Override
    public int read() throws IOException {
      throw new IOException("was read although all was known");
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      return read();
    }
  }

  private static TestCommandLine.Result follow(String begin, InputStream rest) {
    return follow("register", begin, rest);
  }

  private static TestCommandLine.Result follow(String model, String begin, InputStream rest) {
    InputStream before = System.in;
    try {
      InputStream bytes = new ByteArrayInputStream(begin.getBytes(StandardCharsets.UTF_8));
      System.setIn(new SequenceInputStream(bytes, rest));
      return TestCommandLine.withoutDocker().run("check", "--model", model, "--follow", "-");
    } finally {
      System.setIn(before);
    }
  }

  private static String reads(int index, int value) {
    return line(index, 1, "invoke", "read", "null")
        + line(index + 1, 1, "ok", "read", Integer.toString(value));
  }

  private static String line(int index, int process, String type, String f, String value) {
    return line(index, index, process, type, f, value);
  }

  private static String line(
      int index, long millis, int process, String type, String f, String value) {
    return "{\"index\":%d,\"time\":%d,\"process\":%d,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s}\n"
        .formatted(index, millis * 1_000_000L, process, type, f, value);
  }
}
