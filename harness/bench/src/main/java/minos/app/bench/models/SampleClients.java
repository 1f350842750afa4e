package minos.app.bench.models;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import minos.history.History;
import minos.library.Histories;
import minos.library.TimedCall;
import minos.model.Call;

/**
 * Generates histories of clients that call a {@link SampleObject} back to back.
 *
 * @param timeoutRate the fraction of calls that time out; half of them take effect
 * @param hasWrongRead whether one read in the last 10% returns an impossible value
 */
public record SampleClients(
    int operations, int clients, double timeoutRate, boolean hasWrongRead, long seed) {
  private static final long IMPOSSIBLE_VALUE = -1;

  public History history(SampleObject object) {
    SplittableRandom random = new SplittableRandom(seed);
    List<TimedCall> calls = new ArrayList<>();
    long[] idleSince = new long[clients];
    List<Long> state = object.initial();
    boolean needsWrongRead = hasWrongRead;
    long now = 0; // the moment at which the current call takes effect, between its start and end
    while (calls.size() < operations) {
      int client = random.nextInt(clients);
      long start = idleSince[client];
      now++;
      if (start > now) {
        continue; // the client's previous call has not returned yet
      }
      long end = now + random.nextInt(1, clients + 1);
      idleSince[client] = end + 1;
      Call call = object.randomCall(state, random);
      SampleObject.Effect effect = object.apply(state, call);
      if (random.nextDouble() < timeoutRate) {
        calls.add(TimedCall.unknown(client, call.f(), call.argument(), start));
        boolean takesEffect = random.nextBoolean();
        state = takesEffect ? effect.state() : state;
      } else {
        boolean returnsWrongValue =
            needsWrongRead && call.f().equals("read") && calls.size() > 0.9 * operations;
        calls.add(
            TimedCall.ok(
                client,
                call.f(),
                call.argument(),
                returnsWrongValue ? IMPOSSIBLE_VALUE : effect.result(),
                start,
                end));
        if (returnsWrongValue) {
          needsWrongRead = false;
        }
        state = effect.state();
      }
    }
    return Histories.of(calls.stream().map(it -> it.onKey(object.label())).toList());
  }
}
