package minos.check.knossos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.linear.Linearizability;
import minos.history.Columns;
import minos.history.convert.KnossosFolderWriter;
import minos.history.format.FieldNames;
import minos.history.read.HistoryReader;
import minos.local.ClassPaths;
import minos.model.CasRegister;
import minos.model.Models;
import minos.model.NilReads;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Knossos, by a stand-in of the same names")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class KnossosTest {
  private static final Budget AMPLE = new Budget(Duration.ofMinutes(5), () -> 0L);
  private static final long HEAP = 256L << 20;
  private static final int RANDOM_HISTORIES = 150;
  private static final Knossos KNOSSOS = new Knossos(FakeKnossos.classPath(), HEAP);

  @AfterAll
  static void ends() {
    KNOSSOS.close();
  }

  @Test
  void interprets_reads_of_nil_as_the_workload_does() throws Exception {
    String history =
        """
        {"process":0,"type":"invoke","f":"write","value":1}
        {"process":0,"type":"ok","f":"write","value":1}
        {"process":0,"type":"invoke","f":"read","value":null}
        {"process":0,"type":"ok","f":"read","value":null}
        {"process":0,"type":"invoke","f":"read","value":null}
        {"process":0,"type":"ok","f":"read","value":1}
        """;
    Columns columns =
        HistoryReader.load(
                new ByteArrayInputStream(history.getBytes(StandardCharsets.UTF_8)),
                "h",
                false,
                FieldNames.DEFAULT)
            .columns();
    Linearizability ofAny = new Linearizability(new CasRegister(null, NilReads.ANY));

    Verdict verdict = new SecondOpinionChecker(ofAny, KNOSSOS).check(columns, AMPLE);

    assertEquals(Validity.VALID, verdict.validity(), verdict::toString);
  }

  @ParameterizedTest(name = "a read of nil is {0}")
  @EnumSource(NilReads.class)
  void says_of_registers_what_Minos_says(NilReads nilReads) throws Exception {
    int invalid = 0;
    for (int seed = 0; seed < RANDOM_HISTORIES; seed++) {
      String history = random(new SplittableRandom(seed));
      Object initial = seed % 3 == 0 ? 1L : null;
      Verdict expected =
          Linearizability.ofRecorded(Models.named("cas-register", initial, nilReads).orElseThrow())
              .check(columns(history), AMPLE);

      Verdict verdict =
          KNOSSOS.check(
              columns(history), new KnossosModel("cas-register", initial, nilReads), AMPLE);

      assertEquals(expected.validity(), verdict.validity(), history);
      invalid += expected.validity() == Validity.INVALID ? 1 : 0;
    }
    assertTrue(invalid > 20 && invalid < RANDOM_HISTORIES - 20, invalid + " are invalid");
  }

  @Test
  void checks_what_convert_writes_for_it_as_Minos_does(@TempDir Path folder) throws Exception {
    Linearizability minos = Linearizability.ofRecorded(Models.named("cas-register").orElseThrow());
    try (KnossosProcess knossos = new KnossosProcess(FakeKnossos.classPath(), HEAP)) {
      assertEquals("ready", knossos.awaitAnswer(60_000));
      for (int seed = 0; seed < RANDOM_HISTORIES; seed++) {
        Columns columns = columns(random(new SplittableRandom(seed)));
        KnossosFolderWriter.write(columns, folder);

        knossos.send(
            "{:model [cas-register nil], :time-limit 60000, :history [%s]}"
                .formatted(String.join(" ", Files.readAllLines(folder.resolve("history.edn")))));

        String expected =
            minos.check(columns, AMPLE).validity() == Validity.VALID ? "valid" : "invalid";
        String answer = knossos.awaitAnswer(60_000);
        assertTrue(answer.startsWith(expected), "seed " + seed + ": " + answer);
      }
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "mutex|0 :invoke :acquire nil;0 :ok :acquire nil;1 :invoke :acquire nil|1 :ok :acquire nil",
        "fifo-queue|0 :invoke :enqueue 1;0 :ok :enqueue 1;0 :invoke :enqueue 2;0 :ok :enqueue 2|1"
            + " :invoke :dequeue nil;1 :ok :dequeue 2",
        "grow-only-set|0 :invoke :add 1;0 :ok :add 1;1 :invoke :read nil|1 :ok :read [2]",
        "multi-register|0 :invoke :txn [[\"w\" \"x\" 1] [\"r\" \"y\" nil]];"
            + "0 :ok :txn [[\"w\" \"x\" 1] [\"r\" \"y\" nil]];"
            + "1 :invoke :txn [[\"read\" \"x\" nil]]|1 :ok :txn [[\"read\" \"x\" 2]]",
        "key-value|0 :invoke :put 1;0 :ok :put 1;0 :invoke :delete nil;0 :ok :delete nil;"
            + "1 :invoke :get nil|1 :ok :get 1",
      })
  void knows_the_models_that_both_have(String model, String good, String wrong) throws Exception {
    KnossosModel subject = new KnossosModel(model, null, NilReads.ABSENT);

    Verdict valid = KNOSSOS.check(columns(good), subject, AMPLE);
    Verdict invalid = KNOSSOS.check(columns(good + ";" + wrong), subject, AMPLE);

    assertEquals(Validity.VALID, valid.validity(), valid.reasons()::toString);
    assertEquals(Validity.INVALID, invalid.validity());
    assertTrue(
        invalid.reasons().getFirst().startsWith("Knossos cannot linearize {:process 1, :type :ok"),
        invalid.reasons()::toString);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "stack|0 :invoke :push 1;0 :ok :push 1;0 :invoke :pop nil|0 :ok :pop 2",
        "fifo-queue|0 :invoke :enqueue 1;0 :ok :enqueue 1;1 :invoke :dequeue nil;"
            + "0 :invoke :dequeue nil;0 :ok :dequeue nil;0 :invoke :dequeue nil|0 :ok :dequeue 1",
        "key-value|0 :invoke :append a;0 :ok :append a;0 :invoke :get nil|0 :ok :get b",
        "fenced-lock|0 :invoke :acquire nil;0 :ok :acquire 2;0 :invoke :release 2;"
            + "0 :ok :release nil;0 :invoke :acquire nil|0 :ok :acquire 1",
        "counter|0 :invoke :add 5;0 :info :add nil;1 :invoke :add 2;"
            + "1 :ok :add 2;1 :invoke :read nil|1 :ok :read 1",
        "list-append|0 :invoke :append [1];0 :ok :append [1];0 :invoke :read nil"
            + "|0 :ok :read [1]",
      })
  void uses_models_of_Minos_where_Knossos_has_none(String model, String good, String wrong)
      throws Exception {
    KnossosModel subject = new KnossosModel(model, null, NilReads.ABSENT);

    Verdict valid = KNOSSOS.check(columns(good), subject, AMPLE);
    Verdict invalid = KNOSSOS.check(columns(good + ";" + wrong), subject, AMPLE);

    assertEquals(Validity.VALID, valid.validity(), valid.reasons()::toString);
    assertEquals(Validity.INVALID, invalid.validity(), invalid.reasons()::toString);
  }

  @Test
  void is_unknown_where_no_model_has_the_name() throws Exception {
    Verdict verdict =
        KNOSSOS.check(
            columns("0 :invoke :push 1"), new KnossosModel("heap", null, NilReads.ABSENT), AMPLE);

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertEquals("Knossos has no model like heap.", verdict.reasons().getFirst());
  }

  @Test
  void ends_with_Minos_even_in_the_middle_of_a_search() throws Exception {
    String classes = ClassPaths.of(KnossosMain.class, Models.class);
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                classes + File.pathSeparator + FakeKnossos.with("hangs"),
                KnossosMain.class.getName())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (BufferedReader answers = process.inputReader()) {
      assertEquals("ready", answers.readLine());
      try (Writer requests = process.outputWriter()) {
        requests.write("{:model [mutex], :time-limit 60000, :history []}\n");
      }

      assertTrue(process.waitFor(30, TimeUnit.SECONDS), "it still runs");
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void judges_each_object_by_itself() throws Exception {
    Verdict verdict =
        registers(
            "0 :invoke :write [1 3];0 :ok :write [1 3];0 :invoke :read [2 nil];"
                + "0 :ok :read [2 3]",
            KNOSSOS,
            AMPLE);

    assertEquals(Validity.INVALID, verdict.validity());
    assertEquals(
        List.of("knossos key 1", "knossos key 2"),
        verdict.parts().stream().map(Verdict::checker).toList());
    assertEquals(Validity.VALID, verdict.parts().getFirst().validity());
  }

  @Test
  void is_killed_when_it_does_not_answer_in_time() throws Exception {
    try (Knossos hangs = new Knossos(FakeKnossos.with("hangs"), HEAP, 0)) {
      Verdict verdict =
          registers("0 :invoke :write 1", hangs, new Budget(Duration.ofMillis(50), () -> 0L));

      assertEquals(Validity.UNKNOWN, verdict.validity());
      assertEquals("Knossos did not answer within 0.05 s.", verdict.reasons().getFirst());
    }
  }

  @Test
  void says_when_it_gave_up_by_itself() throws Exception {
    StringBuilder hard = new StringBuilder();
    for (int process = 1; process < 12; process++) {
      hard.append(process).append(" :invoke :write ").append(process).append(';');
    }
    String impossible = hard + "0 :invoke :read nil;0 :ok :read 99";

    Verdict verdict = registers(impossible, KNOSSOS, new Budget(Duration.ofMillis(100), () -> 0L));

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertEquals("Knossos gave up: :timeout.", verdict.reasons().getFirst());
  }

  @Test
  void is_started_again_after_it_ended() throws Exception {
    try (Knossos exits = new Knossos(FakeKnossos.with("exits"), HEAP)) {
      Verdict verdict =
          registers(
              "0 :invoke :write [1 7];1 :invoke :write [2 5];2 :invoke :write [3 8]", exits, AMPLE);

      assertEquals("Knossos ended with 7.", verdict.parts().get(0).reasons().getFirst());
      assertEquals(Validity.VALID, verdict.parts().get(1).validity());
      assertEquals(
          "Knossos gave up: it failed: java.lang.AssertionError: no 8.",
          verdict.parts().get(2).reasons().getFirst());
    }
  }

  @Test
  void says_when_its_memory_ran_out() throws Exception {
    try (Knossos swells = new Knossos(FakeKnossos.with("swells"), 64L << 20)) {
      Verdict verdict = registers("0 :invoke :write 1", swells, AMPLE);

      assertEquals(
          "Knossos ran out of memory; raise --knossos-heap.", verdict.reasons().getFirst());
    }
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"nowhere.jar", "CLOJURE"})
  void is_missing_where_its_class_path_has_none(String path) {
    String classPath = path.equals("CLOJURE") ? String.join(":", FakeKnossos.clojure()) : path;
    try (Knossos missing = new Knossos(classPath, HEAP)) {

      KnossosMissingException refused =
          assertThrows(
              KnossosMissingException.class, () -> registers("0 :invoke :write 1", missing, AMPLE));

      assertTrue(
          String.valueOf(refused.getMessage()).contains("class path " + classPath),
          refused.getMessage());
    }
  }

  @Test
  void names_a_dependency_that_is_missing() {
    try (Knossos lacks = new Knossos(FakeKnossos.with("lacks"), HEAP)) {
      KnossosMissingException refused = assertThrows(KnossosMissingException.class, lacks::start);

      assertTrue(
          String.valueOf(refused.getMessage()).contains("absent/library"), refused::toString);
    }
  }

  private static Verdict registers(String history, Knossos knossos, Budget budget)
      throws Exception {
    return knossos.check(
        columns(history), new KnossosModel("register", null, NilReads.ABSENT), budget);
  }

  /** A few clients, few values, crashes and failures. */
  private static String random(SplittableRandom random) {
    StringBuilder text = new StringBuilder();
    int clients = 3;
    int[] ids = {0, 1, 2};
    @Nullable String[] open = new String[clients];
    for (int step = 0; step < 14; step++) {
      int client = random.nextInt(clients);
      String invoked = open[client];
      if (invoked == null) {
        String[] all = {
          "read nil", "write " + value(random), "cas [" + value(random) + " " + value(random) + "]"
        };
        open[client] = all[random.nextInt(all.length)];
        text.append(ids[client]).append(" :invoke :").append(open[client]).append(';');
      } else {
        int how = random.nextInt(8);
        String type = how == 0 ? "info" : how == 1 ? "fail" : "ok";
        boolean read = invoked.startsWith("read");
        String said = read ? "read " + value(random) : Objects.requireNonNull(invoked);
        text.append(ids[client]).append(" :").append(type).append(" :").append(said).append(';');
        ids[client] += how == 0 ? clients : 0;
        open[client] = null;
      }
    }
    return text.toString();
  }

  private static String value(SplittableRandom random) {
    int value = random.nextInt(3);
    return value == 2 ? "nil" : String.valueOf(value);
  }

  private static Columns columns(String log) throws Exception {
    byte[] bytes = log.replace(';', '\n').getBytes(StandardCharsets.UTF_8);
    return HistoryReader.load(new ByteArrayInputStream(bytes), "h", false, FieldNames.DEFAULT)
        .columns();
  }
}
