package minos.junit;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** Invokes a {@link LinearizabilityTest} once per run, on a Java object or on a store. */
final class LinearizabilityExtension implements TestTemplateInvocationContextProvider {

  @Override
  public boolean supportsTestTemplate(ExtensionContext context) {
    return context.getRequiredTestMethod().isAnnotationPresent(LinearizabilityTest.class);
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext context) {
    LinearizabilityTest annotation =
        context.getRequiredTestMethod().getAnnotation(LinearizabilityTest.class);
    boolean testsJavaObject = !annotation.model().isEmpty();
    if (testsJavaObject) {
      return IntStream.rangeClosed(1, annotation.runs())
          .mapToObj(run -> new JavaObjectRun(annotation.model(), run, annotation.runs()));
    }
    return LongStream.range(annotation.seed(), annotation.seed() + annotation.runs())
        .mapToObj(seed -> new StoreRun(annotation, seed));
  }
}
