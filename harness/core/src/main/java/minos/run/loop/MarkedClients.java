package minos.run.loop;

import java.util.function.Consumer;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.capability.ClientSource;
import minos.history.Op;
import minos.run.RunPlan;
import minos.sighting.Marks;

/**
 * Opens clients that send {@link Marks} in place of the workload's values, if the world can see
 * them.
 */
final class MarkedClients implements ClientSource {
  private final Cluster cluster;

  private MarkedClients(Cluster cluster) {
    this.cluster = cluster;
  }

  static ClientSource of(Cluster cluster, RunPlan plan) {
    boolean takesMarks = cluster.sightingLog().filter(log -> !log.areMarksRefused()).isPresent();
    return takesMarks && plan.operations().hasUniqueValues() ? new MarkedClients(cluster) : cluster;
  }

  @Override
  public Client open(int process) {
    Client client = cluster.open(process);
    return new Client() {
      @Override
      public void invoke(Op op, Consumer<Completion> done) {
        client.invoke(
            op.value() == null
                ? op
                : new Op(
                    op.index(),
                    op.time(),
                    op.process(),
                    op.type(),
                    op.f(),
                    op.key(),
                    Marks.toWire(op.value()),
                    op.extra()),
            answer ->
                done.accept(
                    new Completion(answer.type(), Marks.fromWire(answer.value()), answer.extra())));
      }

      @Override
      public void prepare(Op read, Runnable ready) {
        client.prepare(read, ready);
      }

      @Override
      public void close() {
        client.close();
      }
    };
  }
}
