package minos.outcome.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.text.BundledText;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The samples are what the runtimes have printed for small programs of ours. */
@DisplayName("The signature")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SignatureTest {
  private static String sample(String name) {
    return BundledText.read(SignatureTest.class, name + ".txt");
  }

  private static Signature ofCrash(String output) {
    return ErrorReport.ofCrash("exited with code 1", output, "").signature();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          go | panic: assignment to entry in nil map | [main.apply, main.replay]
          java | cannot open N | [Store.apply, Store.replay]
          rust | the len is N but the index is N | [store::apply, store::replay]
          python | JSONDecodeError | [apply, replay]
          node | TypeError: Cannot read properties of undefined | [apply, replay]
          asan | AddressSanitizer: heap-use-after-free | [apply, replay]
          cpp | entry N is missing | []
          """)
  void of_a_crash_has_its_reason_and_its_top_frames_wherever_lines_and_files_move(
      String name, String reason, String frames) {
    Signature found = ofCrash("serving\n" + sample(name));
    String moved =
        sample(name)
            .replaceAll("(:|line )(\\d)", "$19$2")
            .replace("17", "4")
            .replace("/app/", "/home/ci/build/");

    assertTrue(found.reason().contains(reason), found::toString);
    assertEquals(frames, found.frames().toString());
    assertEquals(found, ofCrash(moved));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "go-race | [main.count, main.main]",
        "tsan | [apply, main]",
        "ubsan | [apply, replay]"
      })
  void of_a_report_names_the_functions_that_it_is_about(String name, String frames) {
    assertEquals(frames, ErrorReport.ofSanitizer(sample(name)).signature().frames().toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"go-hang | [main.flush]", "java-hang | [Store.compact, Store.flush]"})
  void of_a_deadlock_leaves_out_the_requests_that_wait_behind_it(String name, String frames) {
    assertEquals(
        frames,
        ThreadDump.summarize("hang", new TreeMap<>(Map.of("n1", sample(name))))
            .signature()
            .frames()
            .toString());
  }

  @Test
  void is_the_same_if_another_thread_logs_amid_a_traceback() {
    assertEquals(
        ofCrash(sample("python")),
        ofCrash(sample("python").replace("    replay()", "    replay()INFO 40 writes\n")));
    assertEquals(
        ofCrash(sample("python")),
        ofCrash(sample("python").replace("    replay()", "    INFO 40 writes\nreplay()")));
  }

  @Test
  void is_that_of_the_cause_of_a_chained_exception() {
    String wrapper =
        """

        The above exception was the direct cause of the following exception:

        Traceback (most recent call last):
          File "/app/store.py", line 9, in start
        RuntimeError: cannot start
        """;

    assertEquals(ofCrash(sample("python")), ofCrash(sample("python") + wrapper));
  }

  @Test
  void has_what_node_has_thrown_without_a_stack() {
    assertEquals(
        "lease expired",
        ofCrash("/app/s.js:1\nthrow why\n^\nlease expired\n(Use `node ...`)\n\nNode.js v26.10.0\n")
            .reason());
  }

  @Test
  void is_not_that_of_a_last_line_that_only_announces_the_exit() {
    assertEquals(
        ofCrash(sample("java")),
        ofCrash(sample("java") + "INFO no SASL (unknown error)\nERROR Exiting JVM with code 1\n"));
  }

  @Test
  void of_a_signal_comes_from_the_core_dump_and_not_from_the_last_line() {
    String core =
        "#0  __strlen_avx2 () at ../sysdeps/strlen.S:76\n#1  0x4011d6 in apply (e=...) at s.c:3";

    assertEquals(
        new Signature("SIGSEGV", List.of("apply")),
        ErrorReport.ofCrash("SIGSEGV", "a client left", core).signature());
  }

  @Test
  void has_the_same_fingerprint_in_every_version() {
    assertEquals(
        "f5a75ebc",
        Signature.of("KeyError: '4000007'", List.of("verify_mark", "recover")).fingerprint());
  }

  @Test
  @Tag("long")
  void stays_short_for_any_mix_of_broken_reports() {
    SplittableRandom random = new SplittableRandom(1);
    String all =
        Stream.of("go", "java", "rust", "python", "node", "asan", "tsan", "go-hang")
            .map(SignatureTest::sample)
            .collect(Collectors.joining());
    for (int trial = 0; trial < 300; trial++) {
      String output =
          random
              .ints(4, 0, all.length())
              .mapToObj(at -> all.substring(at, Math.min(all.length(), at + 700)))
              .collect(Collectors.joining());
      Signature found = ofCrash(output);
      assertTrue(found.reason().length() <= 200 && found.frames().size() <= 2, output);
    }
  }

  @Test
  void of_a_long_message_does_not_depend_on_the_length_of_its_paths() {
    String crash =
        "java.io.IOException: /tmp/RUN/log "
            + "is damaged ".repeat(12)
            + "\n\tat Store.open(Store.java:1)\n";

    assertEquals(
        ofCrash(crash.replace("RUN", "a".repeat(200))),
        ofCrash(crash.replace("RUN", "a".repeat(220))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"9", "a", "c", "1f"})
  void is_the_same_for_each_value_of_a_counter_in_hex(String epoch) {
    assertEquals(
        "The epoch, N, of a db is too old",
        Signature.of("The epoch, " + epoch + ", of a db is too old", List.of()).reason());
  }
}
