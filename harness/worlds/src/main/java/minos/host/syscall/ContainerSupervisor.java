package minos.host.syscall;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import minos.host.syscall.SystemCall.Effect;

/**
 * Watches a server in a container for crash points, which only root can do. Its disk loses data and
 * fails by itself.
 */
public final class ContainerSupervisor extends Supervisor {
  private static final Set<Effect> CRASH_POINTS =
      Set.of(
          Effect.WRITE,
          Effect.ALLOCATE,
          Effect.OPEN,
          Effect.FSYNC,
          Effect.TRUNCATE,
          Effect.RENAME,
          Effect.LINK,
          Effect.UNLINK);

  /**
   * Creates one that does not listen yet.
   *
   * @param data as the server sees it
   */
  public ContainerSupervisor(Path data, Predicate<Path> isLog, CallKinds kinds) {
    super(data, isLog, kinds);
  }

  /**
   * The arguments with which a Perl in a container runs a command under the supervisor at a socket.
   */
  public static List<String> perlArguments(Path socket, List<String> command) {
    byte[] filter =
        new CallFilter(call -> CRASH_POINTS.contains(call.effect), true, false).program();
    return CallListener.launching(socket, filter, command.getFirst(), command);
  }

  @Override
  void handle(CallListener.Call call) {
    try {
      unlessTrapped(call, FileCall.of(call, data, true), call::proceed);
    } catch (IOException | RuntimeException e) {
      call.proceed(); // only a crash point is missed
    }
  }
}
