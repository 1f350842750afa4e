package minos.workload.visibility;

import java.time.Duration;
import java.util.Map;
import minos.check.Checker;
import minos.check.anomaly.Isolation;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.workload.NamedWorkload;

/** Transfers between accounts that begin at 0, and reads of all balances. */
public final class BankWorkload extends NamedWorkload {
  private static final Map<String, Object> BANK = Map.of("object", "bank");
  private static final Invocation READ = new Invocation("read", null, null, BANK);

  /** The accounts that pay; few, so that transfers conflict. */
  private static final int PAYING = 5;

  private static final int AMOUNT_MAX = 5;

  public BankWorkload() {
    super("bank", "transfers between accounts keep the total, and none is lost");
  }

  @Override
  public boolean appliesTo(Isolation promised) {
    return promised.level().compareTo(Isolation.Level.SNAPSHOT_ISOLATION) >= 0;
  }

  @Override
  public Generator generator(Options options) {
    return Generators.draw(
        new Seed(options.seed()),
        (number, seed) -> seed.child("read").flip() ? READ : transfer(number, seed));
  }

  /**
   * Half of them go to an account that only receives. Another one takes its place from time to
   * time, so that few transfers of unknown outcome can make up for a lost one.
   */
  private static Invocation transfer(long number, Seed seed) {
    long from = seed.child("from").below(PAYING);
    long to =
        seed.child("receiver").flip()
            ? PAYING + (long) Math.sqrt((double) number) / 2
            : (from + 1 + seed.child("to").below(PAYING - 1)) % PAYING;
    return new Invocation(
        "transfer",
        null,
        Map.of("from", from, "to", to, "amount", 1L + seed.child("amount").below(AMOUNT_MAX)),
        BANK);
  }

  @Override
  public Generator finalGenerator(Options options) {
    return Generators.once(READ);
  }

  /** Snapshot isolation lets replicas lag. */
  @Override
  public Duration pauseBeforeFinalReads() {
    return Duration.ofSeconds(3);
  }

  @Override
  public Checker checker(Options options) {
    return RealTimeChecks.named("transfers", options);
  }
}
