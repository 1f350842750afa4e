package minos.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import minos.json.JsonTrees;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@DisplayName("An attached pod")
@DisplayNameGeneration(ReplaceUnderscores.class)
class PodStatusTest {
  private static JsonNode json(String text) throws IOException {
    return JsonTrees.parse(text.replace('`', '"'));
  }

  @ParameterizedTest
  @CsvSource({
    "StatefulSet, true,  persistentVolumeClaim, false, ''",
    "ReplicaSet,  true,  hostPath,              false, ''",
    "ConfigMap,   false, persistentVolumeClaim, false, has no controller",
    "Node,        true,  hostPath,              false, has no controller",
    "StatefulSet, true,  emptyDir,              false, its data would be erased",
    "StatefulSet, true,  ephemeral,             false, its data would be erased",
    "StatefulSet, true,  hostPath,              true,  its data would be erased"
  })
  void is_deleted_only_if_it_returns_with_its_data(
      String owner, boolean isController, String volume, boolean isReadOnly, String obstacle)
      throws IOException {
    PodStatus pod =
        new PodStatus(
            json(
                """
                {`metadata`: {`name`: `db-0`, `ownerReferences`: [{`kind`: `%s`, `controller`: %s}]},
                 `spec`: {`volumes`: [{`name`: `tmp`, `emptyDir`: {}}, {`name`: `data`, `%s`: {}}],
                   `containers`: [{`volumeMounts`: [{`name`: `tmp`}, {`name`: `data`, `readOnly`: %s}]}]}}
                """
                    .formatted(owner, isController, volume, isReadOnly)));

    assertEquals(obstacle.isEmpty(), pod.whyNotDeletable().isEmpty());
    assertTrue(pod.whyNotDeletable().orElse("").contains(obstacle));
  }

  @Test
  void has_the_addresses_of_the_services_that_select_no_other_pod() throws IOException {
    String pod = "{`metadata`: {`uid`: `%s`, `labels`: {`app`: `db`, `pod`: `%1$s`}}}";
    List<PodStatus> pods =
        List.of(new PodStatus(json(pod.formatted("0"))), new PodStatus(json(pod.formatted("1"))));
    JsonNode services =
        json(
            """
            [{`spec`: {`clusterIP`: `10.0.0.1`, `selector`: {`app`: `db`, `pod`: `0`}}},
             {`spec`: {`clusterIP`: `10.0.0.2`, `selector`: {`app`: `db`, `pod`: `1`}}},
             {`spec`: {`clusterIP`: `10.0.0.3`, `selector`: {`app`: `db`}}},
             {`spec`: {`clusterIP`: `10.0.0.4`}},
             {`spec`: {`clusterIP`: `None`, `selector`: {`pod`: `0`}}}]
            """);

    assertEquals(
        List.of("10.0.0.1"),
        pods.getFirst().exclusiveServiceAddresses(services.valueStream().toList(), pods));
  }
}
