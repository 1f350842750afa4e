package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import minos.check.Budget;
import minos.check.Validity;
import minos.history.History;
import minos.history.Op;
import minos.model.Call;
import minos.model.EtcdStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The search that revisions guide")
@DisplayNameGeneration(ReplaceUnderscores.class)
class EtcdAgainstBruteForceTest {
  private static final EtcdStore ETCD = new EtcdStore();

  @Test
  void has_the_verdict_of_the_plain_search() {
    Set<Validity> seen = new HashSet<>();
    for (int seed = 0; seed < 600; seed++) {
      Random random = new Random(seed);
      History history = history(random, 9, 3, seed % 2 == 0 ? -1 : random.nextInt(9));

      Validity plain = check(new Linearizability(ETCD).onlySearching(), history);

      assertEquals(plain, check(new Linearizability(ETCD), history), "seed " + seed);
      seen.add(plain);
    }
    assertTrue(seen.containsAll(Set.of(Validity.VALID, Validity.INVALID)), seen::toString);
  }

  @Test
  void decides_a_history_with_hundreds_of_writes_of_unknown_outcome() {
    assertEquals(
        Validity.VALID,
        check(new Linearizability(ETCD), history(new Random(1), 2_000, 1_000_000, -1)));
  }

  private static Validity check(Linearizability checker, History history) {
    return checker
        .brief()
        .check(history, new Budget(Duration.ofSeconds(60), System::nanoTime))
        .validity();
  }

  /**
   * Calls of a correct store, one after the other; a third of the transactions have an unknown
   * outcome.
   *
   * @param wrong the call that sees an earlier state
   */
  private static History history(Random random, int calls, int values, int wrong) {
    List<Op> ops = new ArrayList<>();
    List<EtcdStore.State> states = new ArrayList<>(List.of(ETCD.initial()));
    for (int number = 0; number < calls; number++) {
      EtcdStore.State state =
          states.get(number == wrong ? random.nextInt(states.size()) : states.size() - 1);
      String key = "k" + random.nextInt(3);
      boolean reads = random.nextBoolean();
      boolean deletes = random.nextInt(4) == 0;
      boolean isKnown = reads || random.nextInt(3) > 0;
      Object argument =
          reads
              ? Map.of()
              : Map.of(
                  "then",
                  List.of(
                      deletes
                          ? List.of("delete", key)
                          : List.of("put", key, (long) random.nextInt(values))));
      String f = reads ? "range" : "txn";
      EtcdStore.State after =
          isKnown || random.nextBoolean()
              ? ETCD.step(state, new Call(f, argument, false, null)).orElseThrow()
              : state;
      states.add(after);
      Object result =
          reads
              ? Map.of("revision", after.revision(), "found", found(after))
              : Map.of(
                  "revision",
                  after.revision(),
                  "succeeded",
                  true,
                  "results",
                  List.of(state.entries().containsKey(key) ? 1L : 0L));
      ops.add(new Op(ops.size(), ops.size(), number, Op.Type.INVOKE, f, null, argument, Map.of()));
      ops.add(
          new Op(
              ops.size(),
              ops.size(),
              number,
              isKnown ? Op.Type.OK : Op.Type.INFO,
              f,
              null,
              isKnown ? result : null,
              Map.of()));
    }
    return new History(ops);
  }

  private static List<?> found(EtcdStore.State state) {
    return state.entries().entrySet().stream()
        .map(it ->
            List.of(
                it.getKey(),
                it.getValue().value(),
                it.getValue().revision(),
                it.getValue().version()))
        .toList();
  }
}
