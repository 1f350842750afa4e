package minos.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyRule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.dataformat.yaml.YAMLMapper;

@DisplayName("A suite as a Job of Kubernetes")
@DisplayNameGeneration(ReplaceUnderscores.class)
class KubernetesJobTest {
  private static final KubernetesJob NIGHT =
      new KubernetesJob(
          "Every_night_",
          5,
          List.of("minos", "suite", "my \"own\" $(HOME).yaml", "--shard", "auto"),
          List.of(1, 2, 254),
          0);

  @Test
  void has_only_fields_that_Kubernetes_knows_with_values_of_their_types() throws Exception {
    Job job = read(NIGHT.yaml());

    assertEquals("batch/v1", job.getApiVersion());
    assertEquals("minos-every-night", job.getMetadata().getName());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"completionMode", "onExitCodes", "containerName", "mountPath", "claimName"})
  void would_not_pass_this_test_with_a_field_that_Kubernetes_does_not_know(String field) {
    assertThrows(JacksonException.class, () -> read(NIGHT.yaml().replace(field, field + "s")));
  }

  /** What the documentation of the Job's API demands beyond names and types. */
  @Test
  void keeps_the_rules_between_fields() throws Exception {
    JobSpec spec = read(NIGHT.yaml()).getSpec();

    assertEquals("Indexed", spec.getCompletionMode(), "backoffLimitPerIndex needs it");
    assertEquals("Never", spec.getTemplate().getSpec().getRestartPolicy(), "so does the policy");
    assertEquals(5, spec.getCompletions());
    for (PodFailurePolicyRule rule : spec.getPodFailurePolicy().getRules()) {
      assertTrue(List.of("FailIndex", "FailJob", "Ignore", "Count").contains(rule.getAction()));
      assertTrue((rule.getOnExitCodes() == null) != rule.getOnPodConditions().isEmpty());
    }
  }

  @Test
  void never_tries_again_what_was_answered() throws Exception {
    PodFailurePolicyRule first =
        read(NIGHT.yaml()).getSpec().getPodFailurePolicy().getRules().getFirst();

    assertEquals("FailIndex", first.getAction());
    assertEquals("In", first.getOnExitCodes().getOperator());
    assertEquals(List.of(1, 2, 254), first.getOnExitCodes().getValues());
    assertEquals(container().getName(), first.getOnExitCodes().getContainerName());
  }

  @Test
  void gives_each_pod_its_shard_and_a_folder_of_its_own_in_a_volume() throws Exception {
    Container minos = container();

    assertEquals("/results/shard-$(JOB_COMPLETION_INDEX)", minos.getCommand().getLast());
    assertEquals("/results", minos.getVolumeMounts().getFirst().getMountPath());
    String count = minos.getEnv().getFirst().getValue();
    Map<String, String> pod = Map.of("JOB_COMPLETION_INDEX", "4", "MINOS_SHARD_COUNT", count);
    assertEquals(new SuiteShard(5, 5), SuiteShard.parse("auto", pod));
  }

  @Test
  void fits_on_a_machine_with_two_processors() throws Exception {
    assertEquals(new Quantity("1"), container().getResources().getRequests().get("cpu"));
    assertEquals(new Quantity("2"), container().getResources().getLimits().get("cpu"));
  }

  @Test
  void says_every_word_as_it_was_typed() throws Exception {
    assertEquals("my \"own\" $$(HOME).yaml", container().getCommand().get(2));
  }

  private static Container container() throws Exception {
    return read(NIGHT.yaml()).getSpec().getTemplate().getSpec().getContainers().getFirst();
  }

  /** The model would take unknown fields and keep them; here they are refused. */
  private static Job read(String yaml) {
    ObjectMapper strict =
        YAMLMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .annotationIntrospector(
                new JacksonAnnotationIntrospector() {
                  @Override
                  public Boolean hasAnySetter(MapperConfig<?> config, Annotated one) {
                    return false;
                  }

                  @Override
                  public boolean hasIgnoreMarker(MapperConfig<?> config, AnnotatedMember member) {
                    return member.getName().equals("additionalProperties")
                        || super.hasIgnoreMarker(config, member);
                  }
                })
            .build();
    return strict.readValue(yaml, Job.class);
  }
}
