package minos.results.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import minos.cluster.Traced;
import minos.history.History;
import minos.history.Op;
import minos.results.RunFolder;
import minos.results.SampleRun;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Who led a run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LeadershipReaderTest {
  private static final History NOTHING = new History(List.of());

  @TempDir private Path folder = Path.of(".");

  @Test
  void follows_from_the_answers_of_the_nodes() throws Exception {
    History answers =
        new History(List.of(answer(0, 10, "n1"), answer(1, 20, "n2", "n1"), answer(2, 30, "n2")));

    assertEquals(List.of("10 n1 leads", "20 n2 leads", "30 n1 stepped-down"), events(answers));
  }

  @Test
  void follows_from_their_logs_if_they_were_not_asked() throws Exception {
    log("n1", "0.1 starting election for term 2", "0.2 Became leader for term 2");
    log("n2", "0.25 n1 became leader", "0.3 forwarding to leader", "0.5 Candidate -> Leader");
    log("n3", "0.6 elected leader n2", "0.7 following the new leader");
    log("n1", "0.4 n1: stepping down, saw a higher term");

    assertEquals(
        List.of("200000000 n1 leads", "400000000 n1 stepped-down", "500000000 n2 leads"),
        events(NOTHING));
  }

  @Test
  void follows_from_their_events_before_all_else() throws Exception {
    log("n1", "0.2 became leader");
    write("n1", "events.jsonl", "{\"time\":7,\"event\":\"election-won\",\"term\":1}\n");

    assertEquals(
        List.of("7000000 n1 election-won"), events(new History(List.of(answer(0, 10, "n1")))));
  }

  private List<String> events(History history) throws Exception {
    return LeadershipReader.read(new RunFolder(folder), SampleRun.INFO, history).stream()
        .map(event -> (Traced.Noted) event)
        .map(noted ->
            noted.nanos()
                + " "
                + noted.node()
                + " "
                + noted.line().replaceAll(".*\"event\":\"([a-z-]+)\".*", "$1"))
        .toList();
  }

  private static Op answer(long index, long nanos, String... leaders) {
    return new Op(
        index, nanos, Op.NEMESIS, Op.Type.INFO, Op.LEADERS, null, List.of(leaders), Map.of());
  }

  private void log(String node, String... lines) throws Exception {
    write(node, lines[0].charAt(2) + ".log", String.join("\n", lines) + "\n");
  }

  private void write(String node, String file, String text) throws Exception {
    Files.createDirectories(folder.resolve("nodes").resolve(node));
    Files.writeString(folder.resolve("nodes").resolve(node).resolve(file), text);
  }
}
