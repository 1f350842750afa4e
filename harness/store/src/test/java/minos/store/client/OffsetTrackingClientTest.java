package minos.store.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.time.VirtualTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A client that keeps its position")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OffsetTrackingClientTest {
  private final VirtualTime time = new VirtualTime();
  private final Deque<Object> answers = new ArrayDeque<>();
  private final List<String> requests = new ArrayList<>();
  private long latencyNanos;

  @Test
  void goes_on_after_the_last_revision_and_waits_for_a_server_that_lags() {
    Client client = OffsetTrackingClient.wrapperForRun("watch", time).apply(new Store());
    answers.addAll(
        List.of(
            7L,
            8L,
            List.of(List.of(3L, 7L)),
            List.of(),
            List.of(List.of(3L, 7L)),
            List.of(),
            List.of(List.of(5L, 8L)),
            List.of()));

    List<Object> results =
        List.of(
            perform(client, "write", 7L),
            perform(client, "write", 8L),
            perform(client, "watch", null),
            perform(client, "watch", null),
            perform(client, "watch-all", null));

    assertEquals(
        List.of(
            "write 7", "write 8", "watch 0", "watch 3", "watch 0", "watch 3", "watch 3", "watch 5"),
        requests);
    assertEquals(
        Map.of("after", 0L, "changes", List.of(List.of(3L, 7L), List.of(5L, 8L))),
        results.getLast());
  }

  @Test
  void keeps_an_offset_for_each_log_and_gives_up_on_a_lost_message() {
    Client client = OffsetTrackingClient.wrapperForRun("kafka", time).apply(new Store());
    answers.addAll(
        List.of(
            4L,
            Map.of("1", List.of(List.of(2L, 6L))),
            Map.of("1", List.of(List.of(2L, 6L))),
            Map.of()));
    answers.addAll(Collections.nCopies(30, Map.of()));

    List<Object> results =
        List.of(
            perform(client, "send", List.of(1L, 9L)),
            perform(client, "assign", List.of(1L)),
            perform(client, "poll", null),
            perform(client, "poll", null),
            perform(client, "poll-all", null));

    assertEquals(
        List.of("send [1, 9]", "poll {1=0}", "poll {1=0}", "poll {1=3}", "poll {1=0}"),
        requests.subList(0, 5));
    assertEquals(Map.of(), results.getLast());
  }

  @Test
  void shows_a_lost_message_before_the_timeout_even_if_answers_are_slow() {
    Client client = OffsetTrackingClient.wrapperForRun("kafka", time).apply(new Store());
    answers.add(4L);
    answers.addAll(Collections.nCopies(30, Map.of()));
    latencyNanos = 500_000_000;

    assertEquals(4L, perform(client, "send", List.of(1L, 9L)));
    assertEquals(Map.of(), perform(client, "poll-all", null));
  }

  @Test
  void sends_the_writes_and_reads_of_ballast_to_the_store() {
    Client client = OffsetTrackingClient.wrapperForRun("kafka", time).apply(new Store());
    answers.addAll(List.of("a", "b"));

    assertEquals("a", perform(client, "write", "a"));
    assertEquals("b", perform(client, "read", null));
    assertEquals(List.of("write a", "read null"), requests);
  }

  private Object perform(Client client, String f, @Nullable Object value) {
    List<Client.Completion> done = new ArrayList<>();
    client.invoke(new Op(0, 0, 0, Op.Type.INVOKE, f, null, value, Map.of()), done::add);
    assertTrue(time.await(Duration.ofSeconds(4), () -> !done.isEmpty()));
    return Objects.requireNonNull(done.getFirst().value());
  }

  private final class Store implements Client {
    @Override
    public void invoke(Op op, Consumer<Completion> done) {
      requests.add(op.f() + " " + op.value());
      time.after(
          latencyNanos, () -> done.accept(new Completion(Op.Type.OK, answers.remove(), Map.of())));
    }

    @Override
    public void close() {}
  }
}
