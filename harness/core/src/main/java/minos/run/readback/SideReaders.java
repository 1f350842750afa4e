package minos.run.readback;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.ClientPool;
import minos.run.UnrecordedClient;
import minos.time.Time;
import org.jspecify.annotations.Nullable;

/** Sends final reads that the history does not record. Each read must name its node. */
public final class SideReaders implements ClientPool, AutoCloseable {
  private static final long RETRY_NANOS = 100_000_000;

  private final List<UnrecordedClient> clients;
  private final BitSet busy = new BitSet();
  private final Time time;
  private final ReadBackLoop loop;
  private Runnable onIdle = () -> {};
  private int pendingCount;
  private boolean closed;

  public SideReaders(
      int count, UnrecordedClient.Factory clientFactory, Time time, ReadBackLoop.Check check) {
    this.clients = Stream.generate(clientFactory::open).limit(Math.max(1, count)).toList();
    this.time = time;
    this.loop = new ReadBackLoop(check, this, time, time::nanos, RETRY_NANOS);
  }

  public void start(List<Invocation> firstRound) {
    loop.start(Generators.each(firstRound));
    loop.advance();
  }

  public boolean isDone() {
    return loop.isDone();
  }

  static String targetNode(Invocation read) {
    return (String) Objects.requireNonNull(read.extra().get(Client.CONTINUE_AT));
  }

  @Override
  public @Nullable Integer nextIdleProcess() {
    int clientIndex = busy.nextClearBit(0);
    boolean areAllBusy = clientIndex == clients.size();
    return closed || areAllBusy ? null : clientIndex;
  }

  @Override
  public void begin(Invocation read, Consumer<Completion> onCompletion) {
    int clientIndex = busy.nextClearBit(0);
    busy.set(clientIndex);
    pendingCount++;
    clients
        .get(clientIndex)
        .send(
            read,
            targetNode(read),
            answer -> {
              pendingCount--;
              onCompletion.accept(answer);
              if (answer.type() == Op.Type.OK) {
                release(clientIndex);
              } else {
                // Without a pause, a node that refuses at once would get thousands of reads.
                time.after(RETRY_NANOS, () -> release(clientIndex));
                loop.advance();
              }
            });
  }

  private void release(int clientIndex) {
    busy.clear(clientIndex);
    onIdle.run();
    loop.advance();
  }

  @Override
  public void onIdle(Runnable task) {
    onIdle = task;
  }

  @Override
  public int pendingCount() {
    return pendingCount;
  }

  @Override
  public void close() {
    closed = true;
    clients.forEach(UnrecordedClient::close);
  }
}
