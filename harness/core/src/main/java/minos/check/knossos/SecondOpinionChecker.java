package minos.check.knossos;

import java.util.Optional;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.ComposedChecker;
import minos.check.Verdict;
import minos.check.linear.Linearizability;
import minos.history.Columns;
import minos.model.Model;
import minos.model.Models;
import minos.model.NilReads;
import minos.model.OneValue;

/** Checks linearizability with Minos and then with Knossos; see {@link SecondOpinion}. */
public record SecondOpinionChecker(Linearizability minos, Knossos knossos) implements Checker {

  /**
   * Pairs a linearizability checker with Knossos, if available. Returns any other checker
   * unchanged.
   */
  public static Checker wrapIfLinearizability(Checker checker, Optional<Knossos> knossos) {
    return checker instanceof Linearizability linear && knossos.isPresent()
        ? new SecondOpinionChecker(linear, knossos.get())
        : checker;
  }

  @Override
  public String name() {
    return minos.name();
  }

  @Override
  public Verdict check(Columns history, Budget budget) {
    Verdict minosVerdict =
        ComposedChecker.verdictOrUnknown(name(), () -> minos.check(history, budget));
    Verdict knossosVerdict =
        ComposedChecker.verdictOrUnknown(Knossos.NAME, () -> checkWithKnossos(history, budget));
    return new SecondOpinion(minosVerdict, knossosVerdict).combined();
  }

  private Verdict checkWithKnossos(Columns history, Budget budget) {
    Model<?> model = minos.model();
    if (!isBuiltIn(model)) {
      return Verdict.unknown(
          Knossos.NAME, "Knossos cannot use the model " + model.name() + " of this workload.");
    }
    try {
      return knossos.check(
          history, new KnossosModel(model.name(), /* initial= */ null, nilReads(model)), budget);
    } catch (KnossosMissingException e) {
      return Verdict.unknown(Knossos.NAME, e.getMessage() + ".");
    }
  }

  /** How the model interprets a read that returned null; Knossos has to do the same. */
  private static NilReads nilReads(Model<?> model) {
    boolean nilMatchesAnyValue = model instanceof OneValue register && !register.nilIsFound();
    return nilMatchesAnyValue ? NilReads.ANY : NilReads.ABSENT;
  }

  /** Whether the JVM that runs Knossos can create the model from its name alone. */
  private static boolean isBuiltIn(Model<?> model) {
    return Models.named(model.name())
        .filter(builtIn -> builtIn.getClass().equals(model.getClass()))
        .filter(builtIn -> builtIn.initial().equals(model.initial()))
        .isPresent();
  }
}
