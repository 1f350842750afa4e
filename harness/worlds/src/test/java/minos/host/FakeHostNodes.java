package minos.host;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;
import minos.cluster.Node.State;
import minos.local.CommandResult;

/** Nodes that have only a name and a state, and whose scripts all succeed. */
public final class FakeHostNodes {
  private FakeHostNodes() {}

  public static HostNode named(String name, Supplier<State> state) {
    InvocationHandler host =
        (self, method, arguments) ->
            switch (method.getName()) {
              case "equals" -> name.equals(((Host) arguments[0]).name());
              case "run" -> new CommandResult(0, "");
              default -> name;
            };
    return new HostNode(
        fake(Host.class, host),
        fake(ServerProcess.class, (self, method, arguments) -> state.get()));
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
