package minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The record of a fault")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FaultRecordTest {
  @Test
  void names_the_node_that_was_damaged_in_place_of_the_chosen_one() {
    FaultRecord.Proof proof = new FaultRecord.Proof(1L, List.of("seen"));
    FaultRecord record =
        new FaultRecord(
            Fault.onNodes(BuiltInFaultType.DISK_FLIP_LOG, List.of("n3")),
            new FaultValue.Changes(
                new TreeMap<>(Map.of("n1", new NodeChange.Corruption(FileCorruption.FLIP_LOG, 1)))),
            0,
            proof,
            proof,
            List.of(),
            FaultRecord.StoreAvailability.NONE,
            FaultExposure.FULL);

    assertEquals("disk-flip-log-n1", record.label());
  }
}
