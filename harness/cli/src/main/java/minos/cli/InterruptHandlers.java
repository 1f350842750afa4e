package minos.cli;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import minos.run.series.Job;
import minos.run.series.TestRunner;

/**
 * Handles Ctrl-C and other termination signals. Uses reflection, since {@code sun.misc.Signal} is
 * nonstandard. If that class is missing, Ctrl-C ends Minos at once.
 */
public final class InterruptHandlers {
  public static final String NO_FURTHER_RUN = "no further run starts";

  private static final List<String> SIGNALS = List.of("INT", "TERM", "HUP");

  private InterruptHandlers() {}

  /**
   * Calls the first handler on the first signal, the second on the second, and so on, each on its
   * own thread. Does nothing if Minos is embedded in another program.
   */
  static void install(Runnable... handlers) {
    if (!StandaloneProcess.isStandalone()) {
      return;
    }
    AtomicInteger received = new AtomicInteger();
    Runnable onSignal =
        () -> {
          int index = received.getAndIncrement();
          if (index < handlers.length) {
            handlers[index].run();
          }
        };
    SIGNALS.forEach(name -> installForSignal(name, onSignal));
  }

  private static void installForSignal(String name, Runnable onSignal) {
    try {
      Class<?> signalClass = Class.forName("sun.misc.Signal");
      Class<?> handlerClass = Class.forName("sun.misc.SignalHandler");
      Object proxy =
          Proxy.newProxyInstance(
              InterruptHandlers.class.getClassLoader(),
              new Class<?>[] {handlerClass},
              (self, method, arguments) -> {
                if (method.getName().equals("handle")) {
                  onSignal.run();
                }
                return null;
              });
      Method handle = signalClass.getMethod("handle", signalClass, handlerClass);
      Object namedSignal = signalClass.getConstructor(String.class).newInstance(name);
      // Signal.handle(new Signal(name), proxy)
      handle.invoke(null, namedSignal, proxy);
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      if (e instanceof InvocationTargetException wrapped
          && wrapped.getCause() instanceof Error error) {
        throw error;
      }
      // The platform lacks the signal or the class: the signal keeps its default action.
    }
  }

  /**
   * The first signal stops the runner, the second removes its clusters and exits, the third halts.
   *
   * @param onStop what the user is told will happen after the first
   */
  public static void install(TestRunner runner, Consumer<String> warn, String onStop) {
    install(
        () -> {
          warn.accept("stopping: " + onStop + " (Ctrl-C again to abort)");
          runner.stop();
        },
        () -> {
          warn.accept(
              "aborting: removing the cluster (Ctrl-C again to exit at once; the next run removes"
                  + " it then)");
          runner.activeRuns().forEach(Job::removeCluster);
          // Exit instead of halt, so that the shutdown hook removes containers that are still
          // starting.
          System.exit(ExitCode.FAILED);
        },
        () -> Runtime.getRuntime().halt(ExitCode.FAILED));
  }
}
