package minos.history.read.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Requests of etcd's robustness tests")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EtcdRequestTranslatorTest {
  @Test
  void a_transaction_that_reads_only_keys_tells_no_values() {
    Map<String, Object> range = Map.of("Start", "a", "End", "b", "KeysOnly", true);
    Map<String, Object> step = Map.of("Type", "range-operation", "Range", range);
    Map<String, Object> request =
        Map.of("Type", "txn", "Txn", Map.of("OperationsOnSuccess", List.of(step)));
    Map<String, Object> entry = Map.of("Key", "a", "Value", Map.of(), "ModRevision", 2L);
    Map<String, Object> answer = Map.of("KVs", List.of(entry), "Count", 1L);
    Map<String, Object> response =
        Map.of("Revision", 2L, "Txn", Map.of("Failure", false, "Results", List.of(answer)));

    Object result = new EtcdRequestTranslator().translate(request, response).orElseThrow().result();

    Map<String, Object> found =
        Map.of("count", 1L, "found", List.of(Arrays.asList("a", null, 2L, null)));
    assertEquals(Map.of("revision", 2L, "succeeded", true, "results", List.of(found)), result);
  }
}
