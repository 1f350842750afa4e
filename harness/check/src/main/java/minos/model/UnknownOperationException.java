package minos.model;

/** Thrown by a built-in model that has no operation of the name that a call has. */
public final class UnknownOperationException extends IllegalArgumentException {
  UnknownOperationException(Model<?> model, String known, Call call) {
    super("%s supports %s, not %s".formatted(model.name(), known, call.f()));
  }
}
