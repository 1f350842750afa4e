package minos.host.syscall;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import minos.host.syscall.SystemCall.Effect;
import minos.sighting.MarkedFiles;

/**
 * Intercepts the system calls of a server in a container, to follow marks, and to find the calls at
 * which a fault can crash it. Requires root. Data loss and disk errors are injected elsewhere,
 * through the container's own disk.
 */
public final class ContainerSupervisor extends Supervisor {
  private static final Set<Effect> CRASH_POINT_EFFECTS =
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
   * Creates a supervisor that does not listen yet.
   *
   * @param dataFolder the data folder as the server sees it
   */
  public ContainerSupervisor(
      Path dataFolder, Predicate<Path> isDiagnosticLog, SyscallStatistics statistics) {
    // The pages of a sync that Minos fails stay dirty on the container's own disk.
    super(dataFolder, isDiagnosticLog, statistics, /* canFailSyncs= */ false);
  }

  /**
   * The arguments for {@code perl}, whose launcher script installs a seccomp filter and then runs
   * the command. The supervisor listening on {@code socket} receives the intercepted system calls.
   */
  public static List<String> perlArguments(Path socket, List<String> command) {
    byte[] filter =
        new CallFilter(
                call -> CRASH_POINT_EFFECTS.contains(call.effect),
                /* watchesAllWrites= */ true,
                /* watchesAllOpens= */ false)
            .program();
    return CallListener.launcherArguments(socket, filter, command.getFirst(), command);
  }

  /** Minos sees neither all kinds of syncs here, nor what a power loss discards. */
  @Override
  public synchronized void reportTo(MarkedFiles files) {
    super.reportTo(files);
    files.markUnwatched();
  }

  @Override
  void handle(CallListener.Call call) {
    try {
      Optional<FileCall> fileCall = FileCall.decode(call, dataFolder, /* isInContainer= */ true);
      answerUnlessTrapped(
          call,
          fileCall,
          () -> {
            fileCall.ifPresent(decoded -> sightings.ifPresent(it -> it.record(call, decoded)));
            call.proceed();
          });
    } catch (IOException | RuntimeException e) {
      call.proceed(); // harmless: a fault merely cannot crash the server at this call
    }
  }
}
