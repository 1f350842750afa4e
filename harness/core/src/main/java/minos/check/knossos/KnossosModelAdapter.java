package minos.check.knossos;

import clojure.java.api.Clojure;
import clojure.lang.BigInt;
import clojure.lang.IFn;
import clojure.lang.RT;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minos.model.Call;
import minos.model.Model;
import org.jspecify.annotations.Nullable;

/**
 * Lets Knossos use Minos models, for objects that Knossos itself does not support. The interface
 * {@code knossos.model.Model} exists only in the JVM that runs Knossos.
 *
 * <p>The value of an operation is {@code [argument result]}, or {@code [argument]} if its outcome
 * is unknown.
 *
 * @param state the object's state; Knossos compares states by comparing models
 */
record KnossosModelAdapter<S>(Model<S> model, S state) implements InvocationHandler {

  /** Wraps a Minos model, in its initial state, in the interface that Knossos requires. */
  static <S> Object proxyFor(Model<S> model) {
    return new KnossosModelAdapter<>(model, model.initial()).proxy();
  }

  private Object proxy() {
    Class<?> knossosInterface = RT.classForName("knossos.model.Model");
    return Proxy.newProxyInstance(
        knossosInterface.getClassLoader(), new Class<?>[] {knossosInterface}, this);
  }

  @Override
  public Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments) {
    Object argument = arguments == null ? null : arguments[0];
    return switch (method.getName()) {
      case "step" -> step(argument);
      case "equals" ->
          argument != null
              && Proxy.isProxyClass(argument.getClass())
              && equals(Proxy.getInvocationHandler(argument));
      case "hashCode" -> hashCode();
      default -> model.describe(state); // toString
    };
  }

  private Object step(@Nullable Object op) {
    IFn get = Clojure.var("clojure.core", "get");
    Object f = get.invoke(op, Clojure.read(":f"));
    List<?> value = (List<?>) get.invoke(op, Clojure.read(":value"));
    boolean hasResult = value.size() == 2;
    Call call =
        new Call(
            ((clojure.lang.Named) f).getName(),
            toJava(value.getFirst()),
            hasResult,
            hasResult ? toJava(value.getLast()) : null);
    Optional<S> next = model.step(state, call);
    return next.isPresent()
        ? new KnossosModelAdapter<>(model, next.get()).proxy()
        : Clojure.var("knossos.model", "inconsistent").invoke("not possible");
  }

  /** Converts a Clojure value to the Java value that Minos models expect. */
  static @Nullable Object toJava(@Nullable Object value) {
    return switch (value) {
      case BigInt number -> number.toBigInteger();
      case List<?> list -> {
        List<@Nullable Object> copy = new ArrayList<>();
        list.forEach(element -> copy.add(toJava(element)));
        yield copy;
      }
      case Map<?, ?> map -> {
        Map<String, @Nullable Object> copy = new TreeMap<>();
        map.forEach((key, element) -> copy.put(String.valueOf(key), toJava(element)));
        yield copy;
      }
      case null, default -> value;
    };
  }
}
