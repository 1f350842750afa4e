package minos.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The role of a node that answers")
@DisplayNameGeneration(ReplaceUnderscores.class)
class AnsweringRoleTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UNKNOWN | ''",
        "LEADER | 1 n1 leads",
        "LEADER | 1 n2 leads; 9 n1 leads",
        "UNKNOWN | 1 n1 leads; 5 n1 resigns",
        "UNKNOWN | 1 n1 leads; 5-6 n1 kill",
        "FOLLOWER | 1 n2 leads",
        // Minos may notice an election 0.3 s late.
        "FOLLOWER | 9.3 n2 leads",
        "UNKNOWN | 9.4 n2 leads",
        "UNKNOWN | 9.3 n1 leads",
        "UNKNOWN | 1 n2 leads; 9.3 n1 leads",
        "FOLLOWER | 1 n2 leads; 9.4 n1 leads",
        "FOLLOWER | 1 n2 leads; 9.3 n3 leads",
        // A replaced leader that still claims to lead.
        "FORMER_LEADER | 1 n1 leads; 8 n2 leads; 12 n1 resigns",
        "FORMER_LEADER | 1 n1 leads; 8 n2 leads; 9.1 n1 resigns; 9.2 n1 leads",
        "UNKNOWN | 1 n1 leads; 8.5 n2 leads; 12 n1 resigns",
        "FOLLOWER | 1 n1 leads; 5 n2 leads; 6 n1 resigns",
        "FOLLOWER | 1 n1 leads; 3-4 n1 kill; 5 n2 leads",
        // If no node ever resigns, a claim says nothing.
        "UNKNOWN | 1 n1 leads; 5 n2 leads",
        // A replaced leader that was cut off since.
        "FORMER_LEADER | 1 n1 leads; 3-7.7 n1 pause; 5 n2 leads",
        "FORMER_LEADER | 1 n1 leads; 3-8 n1 pause; 3 n1 resigns; 5 n2 leads",
        "UNKNOWN | 1 n1 leads; 3-7 n1 pause; 5 n2 leads",
        "UNKNOWN | 1 n1 leads; 3-8 n3 pause; 5 n2 leads",
        "UNKNOWN | 1 n1 leads; 2 n3 leads; 3-8 n1 pause; 5 n2 leads",
      })
  void follows_from_the_elections_and_is_unknown_in_doubt(AnsweringRole role, String events) {
    RunSketch run = RunSketch.of(events, "8-9 n1 read nil !");

    assertEquals(role, AnsweringRole.of(run.wrong(), run.facts().leaders(), run.facts()));
  }
}
