package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import minos.cli.TestCommandLine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The page of a recorded history")
@DisplayNameGeneration(ReplaceUnderscores.class)
class HistoryPageTest {
  private static final long TIME_OF_DAY = 1_766_400_000_000_000_000L;
  private static final String STALE =
      """
      0 invoke write 1
      0 ok write 1
      1 invoke write 2
      1 ok write 2
      0 invoke read null
      0 ok read 1
      """;

  @TempDir Path folder;

  @Test
  void has_the_verdict_the_contradiction_and_the_operations() throws IOException {
    TestCommandLine.Result result = check(STALE, 0, 1_000_000);
    String page = Files.readString(folder.resolve("page.html"));

    assertEquals(1, result.code(), result.err());
    assertTrue(result.err().contains("page.html: page for a browser"), result.err());
    assertTrue(page.contains(">NOT LINEARIZABLE</span> · "), page);
    assertTrue(page.contains("stale read: process 0 read 1 at 0.005 s, although process 1"), page);
    assertTrue(page.contains("fits no order"), page);
    assertTrue(page.contains("process 1"), page);
    assertFalse(page.contains("fault was active"), "nothing is known of faults");
  }

  @Test
  void shows_a_valid_history_too() throws IOException {
    TestCommandLine.Result result = check(STALE.replace("read 1", "read 2"), 0, 1_000_000);
    String page = Files.readString(folder.resolve("page.html"));

    assertEquals(0, result.code(), result.err());
    assertTrue(page.contains(">LINEARIZABLE</span>"), page);
    assertTrue(page.contains("This page holds all 3 operations"), page);
  }

  @Test
  void counts_times_of_day_from_the_first_event_as_the_terminal_does() throws IOException {
    TestCommandLine.Result result = check(STALE, TIME_OF_DAY, 1_000_000);
    String page = Files.readString(folder.resolve("page.html"));

    assertTrue(result.out().contains("read 1 at 0.005 s"), result.out());
    assertTrue(result.out().contains("0.004 s  0.005 s  0"), result.out());
    assertTrue(page.contains("read 1 at 0.005 s"), page);
  }

  @Test
  void shows_the_order_of_events_if_a_history_has_no_times() throws IOException {
    TestCommandLine.Result result = check(STALE, 0, 0);
    String page = Files.readString(folder.resolve("page.html"));

    assertTrue(result.out().contains("op 4  op 5  0"), result.out());
    assertTrue(page.contains("The history has no times to show"), page);
    assertTrue(page.contains("read 1 at 0.005 s"), page);
  }

  @Test
  @Tag("long")
  @Tag("nightly")
  void holds_the_part_around_the_contradiction_if_a_history_is_long() throws IOException {
    StringBuilder reads = new StringBuilder();
    for (int i = 0; i < 300_000; i++) {
      reads.append("2 invoke read null\n2 ok read 2\n");
    }
    String before = "1 invoke write 2\n1 ok write 2\n" + reads;

    check(before + STALE + reads, 0, 1_000_000);
    String page = Files.readString(folder.resolve("page.html"));

    assertTrue(page.contains("The charts show operations 50,002 to 550,001 of 600,004."), page);
    assertTrue(page.contains("fits no order"), page);
  }

  @Test
  void says_how_many_lines_were_left_out() throws IOException {
    TestCommandLine.Result result = check(STALE + "0 nonsense read 1\n", 0, 1_000_000, "--lenient");
    String page = Files.readString(folder.resolve("page.html"));

    assertEquals(2, result.code(), "the line may explain the read");
    assertTrue(page.contains(" · 1 malformed line ignored"), page);
  }

  @Test
  void comes_after_the_verdict_so_that_a_missing_folder_does_not_hide_it() throws IOException {
    String history =
        Files.writeString(folder.resolve("h.txt"), "0 :invoke :write 3\n0 :ok :write 3\n")
            .toString();
    String page = folder.resolve("missing").resolve("page.html").toString();

    TestCommandLine.Result result =
        TestCommandLine.withoutDocker().run("check", history, "--html", page);

    assertEquals(255, result.code());
    assertTrue(result.out().contains("LINEARIZABLE"), result.out());
    assertEquals("minos: cannot write " + page + ": no such folder\n", result.err());
  }

  @Test
  void needs_a_single_history() {
    String page = folder.resolve("page.html").toString();

    TestCommandLine.Result result =
        TestCommandLine.withoutDocker().run("check", "--html", page, "a.jsonl", "b.jsonl");

    assertEquals(254, result.code());
    assertTrue(result.err().contains("--html needs a single history"), result.err());
  }

  /** Checks lines such as {@code 0 ok write 1}, with events at equal distances. */
  private TestCommandLine.Result check(String lines, long from, long apart, String... options)
      throws IOException {
    StringBuilder json = new StringBuilder();
    long index = 0;
    for (String line : lines.lines().toList()) {
      String[] words = line.split(" ", -1);
      json.append(
          "{\"index\":%d,\"time\":%d,\"process\":%s,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s}\n"
              .formatted(index, from + index * apart, words[0], words[1], words[2], words[3]));
      index++;
    }
    Path history = Files.writeString(folder.resolve("history.jsonl"), json);
    String page = folder.resolve("page.html").toString();
    List<String> words = new ArrayList<>(List.of("check", history.toString(), "--html", page));
    words.addAll(List.of(options));
    return TestCommandLine.withoutDocker().run(words.toArray(String[]::new));
  }
}
