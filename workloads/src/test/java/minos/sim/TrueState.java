package minos.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Traced;
import minos.disk.Disk;
import minos.history.Op;
import minos.run.RunnableTest;
import minos.run.loop.RunAbortedException;
import minos.run.loop.Runner;
import minos.systems.simulated.SimulatedKvServer;
import minos.time.Time;
import minos.wire.MessageCodec;

/**
 * What really happened to one value in a simulated run of the reference store. Repeats the run, and
 * looks at the servers' roles, their disks and their messages, without any code that follows
 * writes.
 */
public final class TrueState {
  private final String needle;
  private final Map<String, NavigableMap<Long, State>> states = new HashMap<>();
  private final Map<List<Object>, DiskState> disks = new HashMap<>();
  private final Map<Long, Traced.Sent> sent = new HashMap<>();
  private final List<Traced.Sent> deliveries = new ArrayList<>();

  /** What a server is. */
  public enum State {
    DOWN,
    FOLLOWS,
    LEADS
  }

  /**
   * The files that have the value, and whether it would survive a power loss.
   *
   * @param isRepeated whether one file has it more than once
   */
  public record DiskState(Set<String> files, boolean isRepeated, boolean isDurable) {}

  /** Looks at the disks at each of the moments, and ends after the last one. */
  public TrueState(RunnableTest run, long number, NavigableSet<Long> moments, List<Op> history)
      throws ClusterFailed {
    needle = String.valueOf(731_900_000 + number);
    Time time = run.newEventLoop();
    try (Cluster cluster =
        run.system()
            .start(
                run.setup(run.test().name(), /* keep= */ false, /* checksInvariants= */ false),
                time)) {
      List<SimNode<?>> nodes =
          cluster.nodes().stream().<SimNode<?>>map(it -> (SimNode<?>) it).toList();
      moments.forEach(moment ->
          time.after(
              moment,
              () ->
                  nodes.forEach(node -> {
                    noteState(node, moment);
                    disks.put(List.of(node.name(), moment), inspect(node));
                  })));
      cluster.trace(event -> {
        nodes.forEach(node -> noteState(node, time.nanos()));
        noteMessage(event);
      });
      Iterator<Op> recorded = history.iterator();
      Consumer<Op> sink =
          op -> {
            if (op.time() > moments.last()) {
              throw new RunAbortedException();
            }
            assertEquals(recorded.next().type(), op.type(), "looking has changed the run");
          };
      new Runner(run.plan(cluster), cluster, time, sink, status -> {}).run();
      time.runUntil(() -> time.nanos() >= moments.last());
    } catch (RunAbortedException e) {
      // The rest of the run does not matter.
    }
  }

  private void noteState(SimNode<?> node, long nanos) {
    State state =
        node.runningProgram()
            .map(it ->
                ((SimulatedKvServer) it).status().role() == minos.raft.Role.LEADER
                    ? State.LEADS
                    : State.FOLLOWS)
            .orElse(State.DOWN);
    NavigableMap<Long, State> changes =
        states.computeIfAbsent(node.name(), any -> new TreeMap<>(Map.of(-1L, State.DOWN)));
    if (changes.lastEntry().getValue() != state) {
      changes.put(Math.max(nanos, changes.lastKey() + 1), state);
    }
  }

  private void noteMessage(Traced event) {
    if (event instanceof Traced.Sent message
        && states.containsKey(message.from())
        && states.containsKey(message.to())
        && hasValue(MessageCodec.toBytes((minos.raft.Message) field(message.body(), "message")))) {
      sent.put(message.message(), message);
    } else if (event instanceof Traced.Received(long nanos, long id) && sent.containsKey(id)) {
      deliveries.add(new Traced.Sent(nanos, id, sent.get(id).from(), sent.get(id).to(), ""));
    }
  }

  private DiskState inspect(SimNode<?> node) {
    Disk cache = (Disk) field(((SimMachine) node.resources()).disk(), "cache");
    Disk durable = (Disk) field(cache, "backingDisk");
    Map<?, ?> openFiles = (Map<?, ?>) field(cache, "openFiles");
    Set<String> files = new TreeSet<>();
    boolean isRepeated = false;
    boolean isDurable = false;
    try {
      for (String name : cache.names()) {
        // Opening a file in the cache would change what a later power loss does.
        String text = textOf(openFiles.containsKey(name) ? cache.open(name) : durable.open(name));
        if (text.contains(needle)) {
          files.add(name);
          isRepeated |= text.indexOf(needle) < text.lastIndexOf(needle);
        }
      }
      for (String name : durable.names()) {
        isDurable |= textOf(durable.open(name)).contains(needle);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new DiskState(files, isRepeated, isDurable);
  }

  private static String textOf(Disk.File file) throws IOException {
    return new String(file.read(0, (int) file.size()), StandardCharsets.ISO_8859_1);
  }

  private boolean hasValue(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1).contains(needle);
  }

  private static Object field(Object owner, String name) {
    try {
      java.lang.reflect.Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(owner);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(name, e);
    }
  }

  public DiskState diskAt(String node, long moment) {
    return Objects.requireNonNull(disks.get(List.of(node, moment)));
  }

  /** The messages with the value that reached a server, each with its time of arrival. */
  public List<Traced.Sent> deliveries() {
    return deliveries;
  }

  public boolean wasSometime(String node, State state, long from, long to) {
    NavigableMap<Long, State> changes = Objects.requireNonNull(states.get(node));
    return changes.subMap(changes.floorKey(from), to + 1).containsValue(state);
  }

  /** When a server last became leader; -1 if it never has. */
  public long lastElection(String node, long until) {
    return Objects.requireNonNull(states.get(node)).headMap(until + 1).entrySet().stream()
        .filter(it -> it.getValue() == State.LEADS)
        .mapToLong(Map.Entry::getKey)
        .max()
        .orElse(-1);
  }
}
