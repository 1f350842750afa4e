package minos.cli;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Handles Ctrl-C and other termination signals. Uses reflection, since {@code sun.misc.Signal} is
 * nonstandard. If that class is missing, Ctrl-C ends Minos at once.
 */
public final class InterruptHandlers {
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

  /** The first signal stops the work, the second aborts it and exits, the third halts. */
  static void installStopThenAbort(Runnable stop, Runnable abort) {
    install(
        stop,
        () -> {
          abort.run();
          // Exit instead of halt, so that the shutdown hook removes containers that are still
          // starting.
          System.exit(ExitCode.FAILED);
        },
        () -> Runtime.getRuntime().halt(ExitCode.FAILED));
  }

  /**
   * Like {@link #installStopThenAbort}, for a series of runs: after the first signal, no further
   * run starts.
   */
  public static void installForSeries(Console console, Runnable stop, Runnable abort) {
    installStopThenAbort(
        () -> {
          console.complain("stopping: no further run starts (Ctrl-C again to abort)");
          stop.run();
        },
        abort);
  }
}
