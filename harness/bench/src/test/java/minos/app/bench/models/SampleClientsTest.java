package minos.app.bench.models;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import minos.check.Limits;
import minos.check.Validity;
import minos.history.History;
import minos.history.Operation;
import minos.library.LinearizabilityCheck;
import minos.model.Model;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class SampleClientsTest {
  static List<SampleObject> objects() {
    return List.of(SampleObject.values());
  }

  /**
   * Memory stands in for time here: a search through all subsets of the timeouts needs far more.
   */
  @ParameterizedTest
  @MethodSource("objects")
  void with_timeouts_is_explained_in_little_memory(SampleObject object) {
    History history = new SampleClients(2_500, 8, 0.02, false, 1).history(object);

    LinearizabilityCheck check =
        LinearizabilityCheck.of(
            object.model(), history, new Limits(Duration.ofMinutes(1), 32 << 20));

    assertEquals(Validity.VALID, check.verdict().validity(), check.toString());
  }

  @ParameterizedTest
  @MethodSource("objects")
  void needs_few_steps_of_the_model_for_each_operation(SampleObject object) {
    AtomicInteger steps = new AtomicInteger();
    Model<List<Long>> model = object.model();
    Model<List<Long>> counting =
        Model.of(
            "counting",
            model::initial,
            (state, call) -> {
              steps.incrementAndGet();
              return model.step(state, call);
            });

    LinearizabilityCheck check =
        LinearizabilityCheck.of(counting, new SampleClients(2_500, 8, 0, false, 1).history(object));

    assertEquals(Validity.VALID, check.verdict().validity());
    assertTrue(steps.get() < 5 * 2_500, steps + " steps");
  }

  @ParameterizedTest
  @MethodSource("objects")
  void
      with_a_wrong_read_has_a_short_contradiction_with_that_read_although_its_states_exceed_the_memory(
          SampleObject object) {
    History history = new SampleClients(1_000, 4, 0.005, true, 1).history(object);

    List<Operation> found =
        LinearizabilityCheck.of(object.model(), history, new Limits(Duration.ofMinutes(1), 1 << 19))
            .contradiction();

    assertTrue(
        found.size() <= 20 && found.stream().anyMatch(it -> Objects.equals(it.result(), -1L)),
        found::toString);
  }
}
