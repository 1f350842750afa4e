package minos.junit;

import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Provides the {@link Minos} parameter of test methods. */
public final class MinosExtension implements ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(MinosExtension.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Minos.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Minos minos = new Minos();
    context.getStore(NAMESPACE).put(Minos.class, minos);
    return minos;
  }

  /** Returns the last {@link Minos} parameter that the test method of this context received. */
  static Optional<Minos> injectedParameter(ExtensionContext context) {
    return Optional.ofNullable(context.getStore(NAMESPACE).get(Minos.class, Minos.class));
  }
}
