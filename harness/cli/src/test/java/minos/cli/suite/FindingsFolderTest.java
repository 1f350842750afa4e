package minos.cli.suite;

import static minos.suite.triage.SampleNights.CRASH;
import static minos.suite.triage.SampleNights.MISSING;
import static minos.suite.triage.SampleNights.failed;
import static minos.suite.triage.SampleNights.passed;
import static minos.suite.triage.SampleNights.seen;
import static minos.suite.triage.SampleNights.shrunk;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.cli.BadArguments;
import minos.local.Folders;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.suite.CaseReport;
import minos.suite.finding.FindingStatus;
import minos.suite.finding.Occurrence;
import minos.suite.finding.TrackedFinding;
import minos.suite.report.FindingText;
import minos.suite.triage.SampleNights;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The folder of findings")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FindingsFolderTest {
  private static final Occurrence UNSYNCED = shrunk(MISSING, "power-loss");

  @TempDir Path path = Path.of(".");

  private FindingsFolder folder() {
    return new FindingsFolder(path, true);
  }

  private List<TrackedFinding> night(int number, CaseReport... cases) throws Exception {
    return folder()
        .recordNight(SampleNights.report(number, List.of(), cases))
        .findingSummary()
        .findings();
  }

  @Test
  @Tag("long")
  @Tag("nightly")
  void stays_small_and_keeps_the_range_for_a_thousand_nights() throws Exception {
    night(0, passed(50));
    for (int number = 1; number < 1000; number++) {
      night(number, failed(shrunk(MISSING, "kill")));
    }

    assertEquals(
        "introduced in c0..c1",
        new FindingText(folder().read().findings().getFirst()).commitRange());
    assertTrue(Folders.files(path).stream().mapToLong(it -> it.toFile().length()).sum() < 30_000);
  }

  @ParameterizedTest
  @CsvSource({
    "02643819/scenario.json, NEW",
    "02643819/README.md, NEW",
    "02643819/finding.json, NEW",
    "nights.json, KNOWN"
  })
  void opens_after_a_job_has_stopped_in_any_write(String file, FindingStatus next)
      throws Exception {
    night(1, failed(seen(CRASH)));
    Path draft = path.resolve(file).resolveSibling("." + Path.of(file).getFileName() + ".tmp");
    Files.createDirectories(draft);
    assertThrows(FileAccessException.class, () -> night(2, failed(UNSYNCED)));
    Files.delete(draft);
    Files.writeString(draft, "{\"schemaVer");

    assertEquals(
        List.of(next, FindingStatus.KNOWN),
        night(3, failed(UNSYNCED)).stream().map(TrackedFinding::status).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<<<<<<< HEAD", "{}", "{\"schemaVersion\": 2}"})
  void with_a_damaged_file_is_refused_and_left_as_it_is(String content) throws Exception {
    night(1, failed(UNSYNCED));
    Path file = Files.writeString(path.resolve("02643819/finding.json"), content);

    BadArguments refusal = assertThrows(BadArguments.class, () -> night(2, failed(UNSYNCED)));
    assertTrue(refusal.toString().contains(file.toString()), refusal::toString);
    assertEquals(content, Files.readString(file));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "store | shop | 'store' is missing or malformed",
        "contradiction | riddle | 'kind' is missing or malformed",
        "lastSeen\" : \" | lastSeen\" : \"x | 'lastSeen' is missing or malformed",
        "started | begun | 'nights.0.started' is missing or malformed",
        "nights | days | 'nights' is missing",
        "runs\" : 1 | runs\" : 0 | 'failed' must be from 0 to 'runs'",
        "replays\" : 0 | replays\" : 5 | the replays of a night must be among its 'runs'"
      })
  void names_the_wrong_field_of_a_file(String right, String wrong, String message)
      throws Exception {
    night(1, failed(UNSYNCED));
    Path file = path.resolve("02643819/finding.json");
    Files.writeString(file, Files.readString(file).replace(right, wrong));

    assertEquals(
        file + " is invalid: " + message + "; or delete that file, to forget what it holds",
        assertThrows(BadArguments.class, () -> folder().read()).getMessage());
  }

  @Test
  void has_no_path_of_this_machine() throws Exception {
    night(
        1,
        failed(
            new Occurrence(
                CRASH,
                "no /users/7 in " + path + "/log",
                List.of(),
                /* symptomClass= */ Optional.empty())));

    assertEquals(
        "no /users/7 in log",
        folder().read().findings().getFirst().sampleOccurrence().explanation());
  }

  @Test
  void has_one_folder_for_a_finding_that_got_a_new_fingerprint() throws Exception {
    Occurrence exact = SampleNights.caused("skipped", seen(MISSING, "power-loss"));
    night(1, failed(UNSYNCED));
    night(2, SampleNights.replays(UNSYNCED, 1, SampleNights.run(exact)));

    assertEquals(List.of(path.resolve(exact.key().fingerprint())), RunFolder.foldersIn(path));
  }

  @Test
  void loses_no_night_and_no_finding_of_suites_that_end_together() throws Exception {
    List<Callable<List<TrackedFinding>>> suites =
        IntStream.range(0, 8)
            .<Callable<List<TrackedFinding>>>mapToObj(
                number -> () -> night(number, failed(seen(CRASH))))
            .toList();

    try (ExecutorService threads = Executors.newFixedThreadPool(suites.size())) {
      for (Future<List<TrackedFinding>> ended : threads.invokeAll(suites)) {
        assertEquals(1, ended.get().size());
      }
    }

    assertEquals(8, folder().read().passedRuns().size());
    assertEquals(8, folder().read().findings().getFirst().history().nights().size());
  }

  @Test
  void sends_shards_its_findings_and_scenarios() throws Exception {
    night(1, failed(UNSYNCED));

    assertEquals(
        Stream.of("nights.json", "02643819/finding.json", "02643819/scenario.json")
            .map(path::resolve)
            .toList(),
        folder().filesForShards());
  }
}
