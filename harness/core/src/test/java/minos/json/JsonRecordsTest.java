package minos.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Records as JSON")
class JsonRecordsTest {
  record Stored(Duration wall, Instant ended, LocalDate day, Optional<String> absent) {}

  @Test
  void keep_the_units_and_forms_that_releases_have_stored() {
    String json = "{\"wall\":1500,\"ended\":\"2027-01-02T03:04:05.006Z\",\"day\":\"2027-01-02\"}";
    Stored stored =
        new Stored(
            Duration.ofMillis(1500),
            Instant.parse("2027-01-02T03:04:05.006Z"),
            LocalDate.of(2027, 1, 2),
            Optional.empty());

    assertEquals(json, JsonRecords.toTree(stored).toString());
    assertEquals(stored, JsonRecords.read(JsonTrees.parse(json), Stored.class));
  }
}
