package minos.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.json.JsonTrees;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The pods that Minos creates")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OwnPodsTest {
  private static List<String> remarks(String policy) {
    return new OwnPods(
            new TemporaryNamespace(new Kubectl("", "minos-1")),
            Map.of(),
            Optional.of(
                JsonTrees.toTree(
                    Map.of("metadata", Map.of("name", "disks"), "reclaimPolicy", policy))))
        .remarks();
  }

  @Test
  void name_the_volumes_that_will_stay() {
    assertEquals(List.of(), remarks("Delete"));
    assertTrue(
        remarks("Retain").getFirst().matches("the storage class disks retains .* minos-1/'"));
  }
}
