package minos.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import minos.outcome.Cause;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The class of a write that n1 acknowledged and n2 missed")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MissedWriteCauseTest {
  private static Cause.Kind classOf(String... events) {
    return RunSketch.watched(events).and("2-4 n1 write 1; 10-11 n2 read nil !").cause().kind();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ACKED_UNREPLICATED | 5 n2 RECEIVED 1 n1",
        "HOLDER_ANSWERED | 4 n2 RECEIVED 1 n1",
        "HOLDER_ANSWERED | 2 n2 WRITTEN 1",
        "ACKED_UNREPLICATED | 1 n2 WRITTEN 1",
        // A node that sends the value has it.
        "UNEXPLAINED | 4 n1 RECEIVED 1 n3",
        // The size of a majority is unknown while the members change.
        "UNEXPLAINED | 1-5 n3 members-remove",
        "UNEXPLAINED | 1-5 n3 wipe",
        "ACKED_UNREPLICATED | 1-5 n3 pause",
      })
  void is_unreplicated_only_if_no_majority_can_have_had_it(Cause.Kind kind, String events) {
    assertEquals(kind, classOf(events));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "HOLDER_ANSWERED | ''",
        "ACKED_UNSYNCED | 6-7 n2 kill",
        "ACKED_UNSYNCED | 6-7 n1 kill",
        "HOLDER_ANSWERED | 6-7 n3 kill",
        "HOLDER_ANSWERED | 2.5-3 n1 kill",
        "ACKED_UNSYNCED | 3 n2 WRITTEN 1; 6 n2 LOST_POWER 1",
        "HOLDER_ANSWERED | 3 n2 WRITTEN 1; 6-7 n1 kill",
        "RESTARTED_WITHOUT_IT | 3 n2 WRITTEN 1; 6-7 n2 kill",
        "ACKED_UNSYNCED | 6-7 n2 kill; 8 n2 WRITTEN 1",
        "DISCARDED_FROM_FILES | 3 n2 WRITTEN 1; 5 n2 SYNCED 1; 6 n2 REMOVED 1; 7-8 n2 kill",
        // Syncs that may have included the value count, if they came in time.
        "RESTARTED_WITHOUT_IT | 4 n1,n2 FILE_SYNC 0; 6-7 n2 kill",
        "ACKED_UNSYNCED | 5 n1,n2 FILE_SYNC 0; 6-7 n2 kill",
        "ACKED_UNSYNCED | 4 n1,n3 FILE_SYNC 0; 6-7 n2 kill",
        "ACKED_UNSYNCED | 3 n1 WRITTEN 1; 4 n1,n2 FILE_SYNC 0; 6-7 n2 kill",
        "ACKED_UNSYNCED | 3.995-7 n1 kill; 3.995 n1,n2 FILE_SYNC 0",
        "HOLDER_ANSWERED | 3.995-7 n1 kill; 3.5 n1,n2 FILE_SYNC 0",
        "RESTARTED_WITHOUT_IT | 0 n2 UNWATCHED 0; 6-7 n2 kill",
        "RESTARTED_WITHOUT_IT | 5 n2 OUT_OF_SIGHT 1; 6-7 n2 kill",
      })
  void is_unsynced_only_if_a_copy_was_lost_for_it(Cause.Kind kind, String events) {
    assertEquals(kind, classOf("3 n2 RECEIVED 1 n1", events));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "RESTARTED_WITHOUT_IT | 3-7 n2 kill",
        "RESTARTED_WITHOUT_IT | 6-7 n2 crash-at-call",
        "RESTARTED_WITHOUT_IT | 6-7 n2 disk-flip-log",
        "HOLDER_ANSWERED | 2.1-2.5 n2 kill",
        "HOLDER_ANSWERED | 12-13 n2 kill",
        "HOLDER_ANSWERED | 6-7 n2 kill unproven",
        "HOLDER_ANSWERED | 6-7 n2 pause",
        "HOLDER_ANSWERED | 6-7 n2 stall-at-call",
        "RESTARTED_WITHOUT_IT | 6-7 n2 error-at-call",
        "HOLDER_ANSWERED | 6-13 n2 error-at-call",
        "RESTARTED_WITHOUT_IT | 6-13 n2 error-at-call; 7 n2 STARTING 0",
        "HOLDER_ANSWERED | 6-13 n2 error-at-call; 1 n2 STARTING 0; 7 n1 STARTING 0",
      })
  void is_a_restart_only_if_the_process_ended_between_receipt_and_answer(
      Cause.Kind kind, String fault) {
    assertEquals(kind, classOf("3 n2 RECEIVED 1 n1; 3 n2 WRITTEN 1", fault));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "FORMER_LEADER_ANSWERED | 0 n2 leads; 12 n2 resigns",
        "DISCARDED_FROM_FILES | 0 n2 leads; 12 n2 resigns; 6 n2 TRUNCATED 1",
        "RESTARTED_WITHOUT_IT | 6-7 n2 kill",
        // The write was not lost if a later read has it.
        "FOLLOWER_ANSWERED | 6-7 n2 kill; 12-13 n2 read 1",
        "RESTARTED_WITHOUT_IT | 6-7 n2 kill; 11-13 n2 read 1",
        "RESTARTED_WITHOUT_IT | 6-7 n2 kill; 12-13 n2 read 1 on-y",
        "RESTARTED_WITHOUT_IT | 6-7 n2 kill; 11.1 n2 leads; 12-13 n2 read 1",
        // A follower may have asked its leader, if that is wrong, too.
        "HOLDER_ANSWERED | 12-13 n1 read nil",
        "HOLDER_ANSWERED | 12-13 n1 read []",
        "FOLLOWER_ANSWERED | 12-13 n1 read [1]",
        "FOLLOWER_ANSWERED | 12-13 n1 read 1",
        "FOLLOWER_ANSWERED | 12-13 n3 read nil",
        "FOLLOWER_ANSWERED | 4-5 n1 read nil",
        "NEW_LEADER_ANSWERED | 6 n3 leads; 12-13 n3 read nil",
        "FOLLOWER_ANSWERED | 6 n3 leads",
        "FORMER_LEADER_ACKED | 4 n2 leads",
        "FORMER_LEADER_ACKED | 1.5 n3 leads; 2.5 n1 leads; 3.9 n2 leads",
        "HOLDER_ANSWERED | 1.5 n2 leads",
      })
  void depends_on_the_roles_if_all_nodes_had_synced_it(Cause.Kind kind, String events) {
    assertEquals(kind, classOf("1 n1 leads; 3 n1,n2,n3 WRITTEN 1; 3 n1,n2,n3 SYNCED 1", events));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "LEADER_LACKED_IT | 8 n2 leads",
        "LEADER_LACKED_IT | 11.3 n2 leads",
        "FOLLOWER_ANSWERED | 11.3 n3 leads",
        "LEADER_LACKED_IT | 3 n2 RECEIVED 1 n1; 6-7 n2 kill; 8 n2 leads",
        "LEADER_LACKED_IT | 3 n2 WRITTEN 1; 6 n2 LOST_POWER 1; 6-7 n2 power-loss; 8 n2 leads",
        "RESTARTED_WITHOUT_IT | 3 n2 RECEIVED 1 n1; 5 n2 leads; 6-7 n2 kill",
        // A sync between receipt and crash may have had it in a compressed record.
        "RESTARTED_WITHOUT_IT | 3 n2 RECEIVED 1 n1; 5 n2 FILE_SYNC 0; 6-7 n2 kill; 8 n2 leads",
        "LEADER_LACKED_IT | 3 n2 RECEIVED 1 n1; 2.5 n2 FILE_SYNC 0; 6-7 n2 kill; 8 n2 leads",
        "LEADER_LACKED_IT | 3 n2 RECEIVED 1 n1; 7 n2 FILE_SYNC 0; 6-7 n2 kill; 8 n2 leads",
        // It may have come unseen, as in a compressed snapshot.
        "NEW_LEADER_ANSWERED | 8 n2 leads; 13-14 n2 read 1",
        "LEADER_LACKED_IT | 8 n2 leads; 12 n2 RECEIVED 1 n1; 13-14 n2 read 1",
        "LEADER_LACKED_IT | 8 n2 leads; 13-14 n3 read 1",
        "SKIPPED | 5-7 n1 write 2 on-y; 6 n2 RECEIVED 2 n1",
        "FOLLOWER_ANSWERED | 4-7 n1 write 2 on-y; 6 n2 RECEIVED 2 n1",
        "FOLLOWER_ANSWERED | 5-7 n1 write 2 on-y; 10 n2 RECEIVED 2 n1",
        "LEADER_LACKED_IT | 5-7 n1 write 2 on-y; 8 n2 leads; 9 n2 RECEIVED 2 n1",
      })
  void blames_an_election_only_if_the_winner_certainly_lacked_it_and_had_no_gap(
      Cause.Kind kind, String events) {
    assertEquals(kind, classOf("1 n1 leads; 3 n1,n3 WRITTEN 1; 3 n1,n3 SYNCED 1", events));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "HOLDER_ANSWERED | 5 n2 RECEIVED 1 n1",
        "UNEXPLAINED | 6 n2 RECEIVED 1 n1",
        "UNEXPLAINED | 6 n2 WRITTEN 1; 8 n2 REMOVED 1",
      })
  void ignores_bytes_that_may_be_those_of_a_later_cas(Cause.Kind kind, String events) {
    assertEquals(kind, classOf("3 n3 RECEIVED 1 n1; 6-7 n1 cas [1,2] fail", events));
  }
}
