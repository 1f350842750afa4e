package minos.junit;

import java.util.List;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/** Runs a test method once, and then checks the calls on Java objects that the method recorded. */
record JavaObjectRun(String model, int runNumber, int runCount)
    implements TestTemplateInvocationContext {
  @Override
  public String getDisplayName(int invocationIndex) {
    return "linearizable as " + model + ", run " + runNumber + " of " + runCount;
  }

  @Override
  public List<Extension> getAdditionalExtensions() {
    AfterTestExecutionCallback check = this::check;
    return List.of(check);
  }

  private void check(ExtensionContext context) {
    if (context.getExecutionException().isPresent()) {
      return; // the calls are incomplete, and the test has failed already
    }
    MinosExtension.injectedParameter(context)
        .orElseThrow(() ->
            new AssertionError(
                "%s has no parameter of type Minos to record calls in; add one"
                    .formatted(context.getRequiredTestMethod().getName())))
        .assertLinearizable(model);
  }
}
