package minos.store.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import minos.store.description.StoreDescription;
import minos.store.parse.StoreDescriptionParser;
import minos.store.request.RequestDescription;
import minos.store.request.RequestResult;
import minos.time.Polling;
import minos.time.RealTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The watch over the leader")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LeaderWatchTest {
  @Test
  void finds_all_that_claim_to_lead_with_the_latest_first() throws Exception {
    Map<String, RequestResult> answers =
        Map.of(
            "n1", status(11, 11, 2),
            "n2", status(12, 13, 3),
            "n3", status(13, 13, 3),
            "n4", new RequestResult.NoAnswer("timeout"));
    RequestDescription leads = etcd().mainRole().requests().leaderCheck().orElseThrow();

    try (LeaderWatch watch =
        watch(
            node -> leads.leaderTerm(answers.getOrDefault(node, new RequestResult.NotSent(""))))) {
      assertEquals(List.of("n3", "n1"), watch.leaders());
    }
  }

  @Test
  void finds_the_next_leader_while_the_question_to_the_old_one_hangs() {
    CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    AtomicReference<String> leader = new AtomicReference<>("n1");
    LeaderWatch.LeaderQuery question =
        node -> {
          boolean isPaused = node.equals("n1") && !leader.get().equals("n1");
          return (isPaused && resumed.join()) || node.equals(leader.get())
              ? OptionalLong.of(0)
              : OptionalLong.empty();
        };

    try (LeaderWatch watch = watch(question)) {
      assertEquals(List.of("n1"), watch.leaders());
      leader.set("n2");

      assertTrue(
          Polling.until(Duration.ofSeconds(30), () -> watch.leaders().equals(List.of("n2"))));
      resumed.complete(true);
    }
  }

  private static LeaderWatch watch(LeaderWatch.LeaderQuery question) {
    return new LeaderWatch(List.of("n1", "n2", "n3", "n4"), question, new RealTime());
  }

  private static StoreDescription etcd() throws Exception {
    return StoreDescriptionParser.read(
        Path.of("../../workloads/src/main/resources/minos/systems/etcd.yaml"));
  }

  private static RequestResult status(int member, int leader, int term) {
    return new RequestResult.Answer(
        200,
        ("{\"header\":{\"cluster_id\":\"7\",\"member_id\":\"%d\",\"raft_term\":\"%d\"},"
                + "\"version\":\"3.4.23\",\"leader\":\"%d\",\"raftTerm\":\"%d\"}")
            .formatted(member, term, leader, term),
        "");
  }
}
