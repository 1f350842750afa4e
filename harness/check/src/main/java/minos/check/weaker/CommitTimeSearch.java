package minos.check.weaker;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Looks for a sequentially consistent order in the way in which stores produce one: each update
 * takes effect at some moment while it runs, and only reads lag behind. It guesses these moments.
 * When an operation is about to end and does not fit, it takes back the last updates of that object
 * and guesses their moments anew. If that fails often, it lets operations take effect later.
 *
 * <p>So a wrong guess shows soon, and is undone without a change to the other objects. The search
 * cannot show that there is no order.
 */
final class CommitTimeSearch<S> {
  /** The failures at one place after which operations may be late by one more event each time. */
  private static final int FAILURES_IN_TIME = 300;

  private final OperationsByProcess<S> programs;
  private final Interleaving<S> order;
  private final SplittableRandom random = new SplittableRandom(0);

  /** For each update, the event at which it is taken to happen. */
  private final Map<Integer, Integer> moments = new HashMap<>();

  private int furthest;
  private int failures;

  CommitTimeSearch(OperationsByProcess<S> programs) {
    this.programs = programs;
    order = new Interleaving<>(programs);
  }

  /** Goes on for some steps; true if it has found an order. */
  boolean run(int steps) {
    for (int step = 0; step < steps; step++) {
      order.addReads();
      int[] required = order.required();
      if (required.length == 0) {
        return true;
      }
      int due = required[0];
      for (int next : required) {
        due = programs.ended(next) < programs.ended(due) ? next : due;
      }
      int process = choose(required, programs.ended(due), 0);
      if (process == Interleaving.NONE && failures > FAILURES_IN_TIME) {
        process = choose(required, programs.ended(due), failures - FAILURES_IN_TIME);
      }
      if (process == Interleaving.NONE) {
        takeBack(random.nextInt(4) > 0 ? due : required[random.nextInt(required.length)]);
      } else {
        order.add(process);
      }
    }
    return false;
  }

  /**
   * The process whose update comes next.
   *
   * @param now the event at which the first operation ends that is not in the order yet
   * @param slack for how many events operations may be late
   */
  private int choose(int[] required, int now, int slack) {
    int chosen = Interleaving.NONE;
    int earliest = Integer.MAX_VALUE;
    for (int process = 0; process < programs.all().size(); process++) {
      int update = order.next(process);
      if (update != Interleaving.NONE
          && programs.began(update) - slack < now
          && order.fits(update)) {
        int moment = programs.isOk(update) ? moment(update) : momentOfUnknown(update, required);
        if (moment < earliest && order.delayCausedBy(update) <= slack) {
          earliest = moment;
          chosen = process;
        }
      }
    }
    return chosen;
  }

  private int moment(int update) {
    return moments.computeIfAbsent(
        update, unused -> random.nextInt(programs.began(update), programs.ended(update)));
  }

  /** An update of unknown outcome happens when another operation needs it, at the last moment. */
  private int momentOfUnknown(int update, int[] required) {
    int moment = moments.getOrDefault(update, Integer.MAX_VALUE);
    int state = order.after(update);
    for (int waiting : required) {
      if (programs.object(waiting) == programs.object(update)
          && programs.ended(waiting) < moment
          && !order.fits(waiting)
          && order.after(state, waiting) != Interleaving.NONE) {
        moment = programs.ended(waiting);
      }
    }
    return moment;
  }

  /** Takes back the last updates of an operation's object: mostly a few, now and then many. */
  private void takeBack(int stuck) {
    failures = order.done() > furthest ? 1 : failures + 1;
    furthest = Math.max(furthest, order.done());
    int object = programs.object(stuck);
    int left = 1 + random.nextInt(2 * Integer.lowestOneBit(failures) + 2);
    int size = order.size();
    for (int place = size - 1; place >= 0 && left > 0; place--) {
      int operation = order.at(place);
      if (programs.object(operation) == object && !programs.onlyReads(operation)) {
        guessAnew(operation);
        size = place;
        left--;
      }
    }
    for (int process = 0; process < programs.all().size(); process++) {
      int next = order.next(process);
      if (next != Interleaving.NONE && programs.object(next) == object) {
        guessAnew(next);
      }
    }
    order.shrinkTo(size);
  }

  private void guessAnew(int update) {
    moments.remove(update);
    if (!programs.isOk(update) && random.nextBoolean()) {
      moments.put(update, programs.began(update) + random.nextInt(2 * programs.all().size()));
    }
  }

  /** The largest number of ok operations that the search could put in order. */
  int furthest() {
    return Math.max(furthest, order.done());
  }
}
