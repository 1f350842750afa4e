package minos.host.syscall;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import minos.host.syscall.SystemCall.Effect;

/** Records which files a command and its descendants read, write, sync and rename. */
public final class FileCallRecorder implements AutoCloseable {
  private static final Set<Effect> WATCHED = Set.of(Effect.OPEN, Effect.FSYNC, Effect.RENAME);

  /**
   * Setuid programs, which cannot gain privileges under a seccomp filter installed by a non-root
   * user.
   */
  private static final Pattern SET_UID = Pattern.compile("\\b(sudo|su|doas|pkexec)\\s");

  private final Path socket;
  private final CallListener listener;
  private final Set<FileUse> uses = Collections.synchronizedSet(new LinkedHashSet<>());

  public enum UseKind {
    READ,
    WRITTEN,
    SYNCED,
    /** The file was the target of a rename. */
    REPLACED
  }

  public record FileUse(UseKind kind, Path file) {}

  /** Whether this machine can record a shell command without changing its behavior. */
  public static boolean canWatch(String command) {
    return SupervisorProbe.local().whyCannotWatchFileCalls().isEmpty()
        && !SET_UID.matcher(command).find();
  }

  public FileCallRecorder(Path socket) throws IOException {
    this.socket = socket;
    this.listener = new CallListener(socket, this::record);
  }

  /** Wraps a command line so that it runs under this recorder. */
  public List<String> wrap(List<String> command) {
    byte[] filter =
        new CallFilter(
                call -> WATCHED.contains(call.effect),
                /* watchesAllWrites= */ false,
                /* watchesAllOpens= */ true)
            .program();
    // The launcher that installs the filter is a Perl script; silence Perl's locale warnings.
    List<String> argv = new ArrayList<>(List.of("env", Supervisor.PERL_BADLANG + "=0", "perl"));
    argv.addAll(CallListener.launcherArguments(socket, filter, command.getFirst(), command));
    return argv;
  }

  private void record(CallListener.Call call) {
    try {
      FileCall.decode(call, /* folder= */ Path.of("/"), /* isInContainer= */ false)
          .map(FileCallRecorder::toFileUse)
          .ifPresent(uses::add);
    } catch (IOException | InvalidPathException e) {
      // The traced process has exited, or its call has no valid path.
    } finally {
      call.proceed();
    }
  }

  private static FileUse toFileUse(FileCall call) {
    if (call.effect() == Effect.OPEN) {
      return new FileUse(call.opensForWriting() ? UseKind.WRITTEN : UseKind.READ, call.file());
    }
    return call.isSync()
        ? new FileUse(UseKind.SYNCED, call.file())
        : new FileUse(UseKind.REPLACED, call.secondPath());
  }

  /** Forgets the syncs and renames recorded so far, such as during startup. */
  public void keepOnlyOpens() {
    uses.removeIf(use -> use.kind() == UseKind.SYNCED || use.kind() == UseKind.REPLACED);
  }

  /** The distinct uses, oldest first. */
  public List<FileUse> uses() {
    return List.copyOf(uses);
  }

  @Override
  public void close() {
    listener.close();
  }
}
