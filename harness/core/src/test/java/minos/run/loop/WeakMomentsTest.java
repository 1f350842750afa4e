package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.cluster.StoreEvent;
import minos.fault.schedule.StoreView;
import minos.history.Op;
import minos.sighting.MarkedFiles;
import minos.sighting.Marks;
import minos.sighting.SightingLog;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Weak moments")
class WeakMomentsTest {
  private final SightingLog log = new SightingLog();
  private final StoreEvents events = new StoreEvents();
  private final WeakMoments moments =
      new WeakMoments(log.copies(), List.of("n1", "n2", "n3"), events);

  @BeforeEach
  void follow() {
    log.follow(() -> 0);
  }

  @Test
  void name_the_holders_of_a_write_that_no_majority_has_synced() {
    write(1, "n1", "n2");
    write(2, "n1", "n2");
    assertEquals(Map.of(), events.latestShiftedBack(0));

    MarkedFiles late = append("n3", 3);
    assertFalse(late.hasSeenUnsyncedWrite());
    write(3, "n1");

    assertEquals(
        new StoreView.SeenEvent("n3", 20, 20, List.of("n1")),
        events.latestOf(StoreEvent.Kind.UNSYNCED_WRITE));
    assertTrue(late.hasSeenUnsyncedWrite());
  }

  @Test
  void do_not_occur_where_files_and_links_are_out_of_sight() {
    write(1);
    write(2);
    succeed("read", null, "n1");

    assertEquals(Map.of(), events.latestShiftedBack(0));
  }

  @Test
  void include_a_read_only_if_its_node_heard_nothing_after_it_began() {
    log.heard("n1", 9);
    log.heard("n2", 11);

    succeed("read", null, "n1");
    succeed("read", null, "n2");

    assertEquals("n1", events.latestOf(StoreEvent.Kind.LOCAL_READ).node());
  }

  private void write(long value, String... syncedAt) {
    Stream.of(syncedAt).forEach(node -> append(node, value).sync("log"));
    succeed("write", value, "n1");
  }

  private MarkedFiles append(String node, long value) {
    MarkedFiles files = new MarkedFiles(node, log);
    files.write("log", String.valueOf(Marks.toWire(value)).getBytes(StandardCharsets.UTF_8));
    return files;
  }

  private void succeed(String f, @Nullable Object value, String node) {
    moments.onSuccess(
        new Op(0, /* time= */ 10, 0, Op.Type.INVOKE, f, "x", value, Map.of()),
        node,
        /* nanos= */ 20);
  }
}
