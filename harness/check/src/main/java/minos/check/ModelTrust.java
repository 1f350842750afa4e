package minos.check;

import minos.model.ExternalModel;
import minos.model.Model;

/** Withholds verdicts that rest on the steps of an {@link ExternalModel} that has failed. */
public final class ModelTrust {
  private ModelTrust() {}

  /** Returns the verdict, or unknown with the failure of the model. */
  public static Verdict confirm(Model<?> model, Verdict verdict) {
    return ExternalModel.failureOf(model)
        .map(why -> Verdict.unknown(verdict.checker(), "Not checked: " + why + "."))
        .orElse(verdict);
  }
}
