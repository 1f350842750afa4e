package minos.systems.kv;

import java.util.Optional;
import java.util.function.Consumer;
import minos.client.CallOutcome;
import minos.client.socket.SocketClient;
import minos.cluster.Client;
import minos.history.Op;
import minos.raft.NodeId;
import minos.time.Time;

/**
 * A client of the reference store over sockets; it reports answers on the event loop of the run.
 *
 * @param readsAnywhere whether any server answers reads, instead of only the leader
 */
public record SocketKvClient(SocketClient client, boolean readsAnywhere, Time time)
    implements Client {
  @Override
  public void invoke(Op invocation, Consumer<Completion> done) {
    if (invocation.extra().get(CONTINUE_AT) instanceof String node) {
      client.setReadServer(new NodeId(node));
    }
    send(KvOperationTranslator.of(invocation), done);
  }

  private void send(KvOperationTranslator translator, Consumer<Completion> done) {
    client.call(
        translator.call(readsAnywhere),
        outcome -> time.after(0, () -> onOutcome(translator, outcome, done)));
  }

  private void onOutcome(
      KvOperationTranslator translator, CallOutcome outcome, Consumer<Completion> done) {
    switch (translator.nextStep(outcome, /* node= */ Optional.empty())) {
      case KvOperationTranslator.Step.NextRequest(KvOperationTranslator next) -> send(next, done);
      case KvOperationTranslator.Step.End(Completion completion) -> done.accept(completion);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
