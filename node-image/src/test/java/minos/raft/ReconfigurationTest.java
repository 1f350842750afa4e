package minos.raft;

import static minos.raft.ScriptedCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.raft.Reconfiguration.LearnerCatchUp;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Quotations are from §6 of the paper unless stated otherwise. */
@DisplayName("A cluster whose members change")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ReconfigurationTest {
  private static final MembershipChange TWO_OF_THREE =
      MembershipChange.add(node(4), "").and(MembershipChange.remove(node(2))).and(replace(3, 5));

  private static MembershipChange replace(int old, int server) {
    return MembershipChange.add(node(server), "").and(MembershipChange.remove(node(old)));
  }

  private static MembershipChange add(int server) {
    return MembershipChange.add(node(server), "");
  }

  private static MembershipChange learn(int server) {
    return MembershipChange.addLearner(node(server), "");
  }

  private static MembershipChange remove(int server) {
    return MembershipChange.remove(node(server));
  }

  /** n1 leads n1, n2 and n3, which have applied "before". */
  private static ScriptedCluster three() {
    ScriptedCluster cluster = new ScriptedCluster(3, RaftRules.OF_THE_PAPER).campaign(1);
    return cluster.propose(1, 1, "before").settle();
  }

  private static List<String> steps(ScriptedCluster cluster, int server) {
    return cluster.effects(server, Effect.MembershipChanged.class).stream()
        .map(changed -> changed.membership().toString())
        .toList();
  }

  private static String members(ScriptedCluster cluster, int server) {
    return cluster.status(server).membership().toString();
  }

  private static List<Effect.Confirm> confirmed(ScriptedCluster cluster, int server) {
    return cluster.effects(server, Effect.Confirm.class);
  }

  @Test
  void adds_a_server_as_learner_first_and_then_as_voter_by_joint_consensus() {
    ScriptedCluster cluster = three().start(4).change(1, 9, add(4)).settle();

    List<String> steps =
        List.of(
            "voters n1 n2 n3, learners n4",
            "voters n1 n2 n3 n4, before n1 n2 n3",
            "voters n1 n2 n3 n4");
    for (int server = 1; server <= 4; server++) {
      assertEquals(steps, steps(cluster, server), "on n" + server);
    }
    assertEquals(List.of(new Effect.Confirm(9)), confirmed(cluster, 1));
    assertEquals(List.of("before"), cluster.heartbeat(1).applied(4));
  }

  @Test
  void removes_a_server_which_then_no_longer_campaigns() {
    ScriptedCluster cluster = three().change(1, 9, remove(3)).settle();

    assertEquals(List.of("voters n1 n2, before n1 n2 n3", "voters n1 n2"), steps(cluster, 1));
    assertEquals(List.of(new Effect.Confirm(9)), confirmed(cluster, 1));
    assertEquals("voters n1 n2", members(cluster, 3));
    cluster.forgetLeaders().campaign(3);
    assertEquals(List.of(1L, 1L), List.of(cluster.status(3).term(), cluster.status(2).term()));
  }

  @Test
  void replaces_two_of_three_at_once_and_goes_on_without_them() {
    ScriptedCluster cluster = three().start(4).start(5).change(1, 9, TWO_OF_THREE).settle();

    assertEquals("voters n1 n4 n5", members(cluster, 1));
    assertEquals(List.of(new Effect.Confirm(9)), confirmed(cluster, 1));
    cluster.cut(2, 3, 4).propose(1, 10, "after").settle().heartbeat(1);
    assertEquals(List.of("before", "after"), cluster.applied(5));
  }

  /** n4 and n5 have the log, and now are to take the places of n2 and n3. */
  private static ScriptedCluster joint(int silent, int silentToo) {
    ScriptedCluster cluster = three().start(4).start(5);
    cluster.change(1, 8, learn(4).and(learn(5))).settle().heartbeat(1);
    cluster.stallDisk(silent).stallDisk(silentToo);
    return cluster.change(1, 9, TWO_OF_THREE).propose(1, 10, "x").settle();
  }

  /** "Agreement requires separate majorities from both the old and new configurations." */
  @ParameterizedTest(name = "n{0} and n{1} store nothing")
  @CsvSource({"2, 3", "4, 5"})
  void commits_nothing_without_a_majority_of_the_old_and_one_of_the_new(int one, int other) {
    ScriptedCluster cluster = joint(one, other);

    assertEquals("voters n1 n4 n5, before n1 n2 n3", members(cluster, 1));
    assertEquals(List.of("before"), cluster.applied(1));
    cluster.resumeDisk(one);
    assertEquals(List.of("before", "x"), cluster.applied(1));
    assertEquals("voters n1 n4 n5", members(cluster, 1));
  }

  @ParameterizedTest(name = "that is n{0}")
  @CsvSource({"2, false", "4, true"})
  void elects_a_leader_by_both_majorities_and_it_finishes_the_change(int next, boolean stays) {
    ScriptedCluster cluster = joint(2, 3).cut(1).resumeDisk(2).resumeDisk(3);

    cluster.cut(2, 3).forgetLeaders().campaign(4);
    assertEquals(Role.FOLLOWER, cluster.status(4).role(), "n4 and n5 are no old majority");
    cluster.heal().cut(1).forgetLeaders().campaign(next);

    assertEquals("voters n1 n4 n5", members(cluster, 4));
    assertEquals(stays, cluster.status(next).role() == Role.LEADER);
  }

  /** "The leader steps down once it has committed the C-new log entry." */
  @Test
  void has_a_removed_leader_step_down_once_the_others_have_committed_its_removal() {
    ScriptedCluster cluster = three().change(1, 9, remove(1)).settle();

    assertEquals(List.of(new Effect.Confirm(9)), confirmed(cluster, 1));
    assertEquals(Role.FOLLOWER, cluster.status(1).role());
    assertEquals("voters n2 n3", members(cluster, 2));
    NodeId next = cluster.status(3).leader().orElseThrow();
    assertTrue(List.of(node(2), node(3)).contains(next), "it has asked one of them to campaign");
  }

  /** "The leader manages a cluster that does not include itself": it is no part of majorities. */
  @Test
  void does_not_count_a_leader_that_is_no_member_any_more() {
    ScriptedCluster cluster = three().stallDisk(3).change(1, 9, remove(1)).settle();

    assertEquals("voters n2 n3, before n1 n2 n3", members(cluster, 1), "n1 and n2 alone");
    assertEquals(Role.LEADER, cluster.status(1).role());
    assertEquals(Role.FOLLOWER, cluster.resumeDisk(3).status(1).role());
    assertEquals(List.of(new Effect.Confirm(9)), confirmed(cluster, 1));
  }

  /** "Removed servers can disrupt the cluster", had they not been disregarded. */
  @Test
  void is_not_disrupted_by_a_server_that_does_not_know_that_it_was_removed() {
    ScriptedCluster cluster = three().cut(3).change(1, 9, remove(3)).settle().heal();

    cluster.campaign(3).heartbeat(1).campaign(3);

    assertEquals(Optional.of(node(1)), cluster.status(2).leader());
    assertEquals(1, cluster.status(1).term());
  }

  @Test
  void abandons_a_change_that_a_new_leader_does_not_have_in_its_log() {
    ScriptedCluster cluster = three().start(4).cut(1).change(1, 9, add(4)).settle();
    assertEquals("voters n1 n2 n3, learners n4", members(cluster, 1), "committed or not");

    cluster.forgetLeaders().campaign(2).heal().heartbeat(2).heartbeat(2);

    assertEquals("voters n1 n2 n3", members(cluster, 1));
    assertEquals(
        List.of(new Effect.Abandon(9, Optional.of(node(2)))),
        cluster.effects(1, Effect.Abandon.class));
  }

  @Test
  void does_not_count_learners() {
    ScriptedCluster cluster =
        three().start(4).start(5).change(1, 9, learn(4).and(learn(5))).settle();

    cluster.cut(2, 3).propose(1, 10, "x").settle().heartbeat(1);

    assertEquals(List.of("before"), cluster.applied(1));
    assertEquals("voters n1 n2 n3, learners n4 n5", members(cluster, 4));
  }

  @Test
  void declines_a_second_change_while_one_is_under_way() {
    ScriptedCluster cluster =
        three().start(4).cut(2, 3).change(1, 8, add(4)).change(1, 9, remove(3));

    assertEquals(
        List.of(new Effect.Decline(9, "another membership change is in progress")),
        cluster.effects(1, Effect.Decline.class));
  }

  /** An operator whose connection broke asks again; it must be safe to. */
  @Test
  void answers_all_who_ask_for_the_same_change_when_it_is_done() {
    ScriptedCluster cluster = three().start(4).cut(2, 3);
    cluster.change(1, 8, add(4)).change(1, 9, add(4)).settle();
    assertEquals(List.of(), confirmed(cluster, 1));

    cluster.heal().heartbeat(1).heartbeat(1);
    cluster.change(1, 10, add(4)).settle();

    assertEquals(
        List.of(new Effect.Confirm(8), new Effect.Confirm(9), new Effect.Confirm(10)),
        confirmed(cluster, 1));
    assertEquals("voters n1 n2 n3 n4", members(cluster, 1));
    assertEquals(List.of(), cluster.effects(1, Effect.Decline.class));
  }

  @Test
  void leaves_all_who_ask_for_the_same_change_in_doubt_when_its_leader_is_deposed() {
    ScriptedCluster cluster =
        three().start(4).cut(1).change(1, 8, add(4)).change(1, 9, add(4)).settle();

    cluster.forgetLeaders().campaign(2).heal().heartbeat(2);

    assertEquals(
        List.of(
            new Effect.Abandon(8, Optional.of(node(2))),
            new Effect.Abandon(9, Optional.of(node(2)))),
        cluster.effects(1, Effect.Abandon.class));
  }

  @Test
  void is_as_before_when_a_new_server_does_not_answer() {
    ScriptedCluster cluster = three().start(4).cut(4).pass(Duration.ofSeconds(1));
    assertEquals(Role.LEADER, cluster.status(3).role(), "by now");

    cluster.change(3, 9, add(4)).settle().pass(Duration.ofSeconds(10));

    assertEquals(
        List.of(new Effect.Decline(9, "n4 does not answer")),
        cluster.effects(3, Effect.Decline.class));
    assertEquals("voters n1 n2 n3", members(cluster, 2));
  }

  @Test
  void waits_for_the_slower_of_two_new_servers_without_blaming_the_faster() {
    ScriptedCluster cluster = three().start(4).start(5);
    cluster.change(1, 8, learn(4).and(learn(5))).settle().heartbeat(1);
    cluster.stallDisk(5).propose(1, 10, "x").settle();

    cluster.change(1, 9, add(4).and(add(5))).settle();
    for (int round = 0; round < LearnerCatchUp.ROUNDS_MAX; round++) {
      cluster.heartbeat(1);
    }
    cluster.resumeDisk(5).heartbeat(1);

    assertEquals(List.of(), cluster.effects(1, Effect.Decline.class));
    assertEquals("voters n1 n2 n3 n4 n5", members(cluster, 1));
  }

  @Test
  void transfers_leadership_on_request() {
    ScriptedCluster cluster = three().transfer(1, 9, 3).settle();

    assertEquals(Role.LEADER, cluster.status(3).role());
    assertEquals(2, cluster.status(1).term());
    assertEquals(List.of(new Effect.Confirm(9)), confirmed(cluster, 1));
  }

  /** It "aborts the transfer and resumes accepting client requests" (dissertation §3.10). */
  @Test
  void goes_on_with_its_leader_when_the_target_of_a_transfer_does_not_take_over() {
    ScriptedCluster cluster = three().cut(3).transfer(1, 9, 3).settle();
    cluster.propose(1, 10, "x").settle();
    assertEquals(List.of("before"), cluster.applied(1), "it takes nothing meanwhile");

    cluster.pass(Duration.ofMillis(400));

    assertEquals(
        List.of(new Effect.Decline(9, "n3 did not take over in time")),
        cluster.effects(1, Effect.Decline.class));
    cluster.propose(1, 11, "y").settle();
    assertEquals("y", cluster.applied(1).getLast());
  }

  @Test
  void accepts_requests_again_when_a_leader_is_reelected_after_a_failed_transfer() {
    ScriptedCluster cluster = three().cut(3).transfer(1, 9, 3).settle();
    cluster.receive(1, 2, new Message.AppendReply(2, false, 0, 0));
    cluster.heal().forgetLeaders().campaign(2).campaign(2);
    assertEquals(
        List.of(new Effect.Decline(9, "n2 is the leader, not n3")),
        cluster.effects(1, Effect.Decline.class));

    cluster.forgetLeaders().campaign(1).propose(1, 10, "x").settle();

    assertEquals(List.of("before", "x"), cluster.applied(1));
  }
}
