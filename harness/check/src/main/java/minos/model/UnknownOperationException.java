package minos.model;

/** Thrown when a call names an operation that a built-in model does not support. */
public final class UnknownOperationException extends IllegalArgumentException {
  UnknownOperationException(Model<?> model, String supportedNames, Call call) {
    super("%s supports %s, not %s".formatted(model.name(), supportedNames, call.f()));
  }
}
