package minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.RandomHistories;
import minos.check.aggregate.AggregateChecks;
import minos.check.anomaly.Isolation;
import minos.cli.TestCommandLine;
import minos.model.Models;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fuzzes parsers and checkers with mutations of the project's own histories. For more of them, or
 * others: {@code -Dhistories=1000000 -Dseed=1000000}.
 */
@RandomHistories
@DisplayName("A damaged history")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MutatedHistoriesTest {
  private static final int HISTORIES = RandomHistories.Count.of(1_000);
  private static final long SEED = Long.getLong("seed", 0);
  private static final int BYTES_MAX = 10_000;
  private static final Pattern THROWN =
      Pattern.compile("The checker failed|internal error|bug in Minos|Exception\\b");

  @Test
  void ends_with_a_verdict_or_a_refusal(@TempDir Path folder) throws IOException {
    List<String> samples = samples();
    Path file = folder.resolve("history");
    Map<String, String> failures = new TreeMap<>();
    int verdicts = 0;
    for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      String text = HistoryMutator.pick(samples, random);
      for (int left = random.nextInt(4); left >= 0; left--) {
        text = HistoryMutator.mutate(text, random);
      }
      Files.writeString(file, text, StandardCharsets.ISO_8859_1);
      List<String> options = options(random);
      Stream<String> command =
          Stream.of("check", file.toString(), "--check-budget", "2s", "--check-memory", "32m");
      TestCommandLine.Result result =
          TestCommandLine.withoutDocker()
              .run(Stream.concat(command, options.stream()).toArray(String[]::new));
      String said = result.err() + result.out();
      Matcher thrown = THROWN.matcher(said);
      if (!List.of(0, 1, 2, 254).contains(result.code())
          || (thrown.find() && !text.contains("Exception"))) {
        String kind =
            said.substring(thrown.find(0) ? thrown.start() : 0)
                .replaceAll("(?s)\\d+|; stack trace.*", "");
        failures.putIfAbsent(
            kind, "seed %d, %s: %s%n%.1500s%n".formatted(seed, options, said, text));
      }
      verdicts += result.code() <= 2 ? 1 : 0;
    }

    assertEquals(List.of(), List.copyOf(failures.values()));
    assertTrue(verdicts * 5L > HISTORIES, "too few reach a checker: " + verdicts);
  }

  private static List<String> samples() throws IOException {
    List<String> samples = new ArrayList<>();
    for (Path file :
        RecordedFiles.OWN.stream().flatMap(own -> RecordedFiles.in(own).stream()).toList()) {
      if (Files.size(file) <= BYTES_MAX) {
        samples.add(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return samples;
  }

  private static List<String> options(SplittableRandom random) {
    List<String> options =
        new ArrayList<>(
            switch (random.nextInt(8)) {
              case 0 -> List.of("--model", HistoryMutator.pick(Models.all(), random).name());
              case 1 ->
                  List.of("--consistency", HistoryMutator.pick(Isolation.all(), random).name());
              case 2 ->
                  List.of(
                      "--consistency",
                      HistoryMutator.pick(
                          List.of("sequential", "bounded-staleness:2", "bounded-staleness:1s"),
                          random));
              case 3 ->
                  List.of(
                      "--checks",
                      HistoryMutator.pick(
                          List.copyOf(AggregateChecks.summaries().keySet()), random));
              default -> List.<String>of();
            });
    Stream.of("--lenient", "--lenient", "--explain", "--json", "--initial=0", "--nil-reads=any")
        .filter(option -> random.nextInt(5) == 0)
        .distinct()
        .forEach(options::add);
    return options;
  }
}
