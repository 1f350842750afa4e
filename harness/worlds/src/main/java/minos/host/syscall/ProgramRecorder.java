package minos.host.syscall;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import minos.host.syscall.SystemCall.Effect;

/** Records what the programs of a shell command do: their files, connections and output. */
public final class ProgramRecorder implements AutoCloseable {
  private static final Set<Effect> FILE_EFFECTS = Set.of(Effect.OPEN, Effect.FSYNC, Effect.RENAME);
  private static final Set<SystemCall> OTHER_CALLS =
      Set.of(SystemCall.WRITE, SystemCall.WRITEV, SystemCall.CONNECT, SystemCall.EXIT_GROUP);
  private static final int STANDARD_OUTPUT = 1;

  // Indexes of the fields that follow the name in /proc/PID/stat.
  private static final int PARENT_FIELD = 1;
  private static final int START_TIME_FIELD = 19;
  private static final int CODE_ADDRESS_FIELD = 23;
  private static final int STACK_ADDRESS_FIELD = 25;

  /**
   * Setuid programs, which cannot gain privileges under a seccomp filter installed by a non-root
   * user.
   */
  private static final Pattern SET_UID = Pattern.compile("\\b(sudo|su|doas|pkexec)\\s");

  private final Path socket;
  private final CallListener listener;

  /**
   * Each exec puts code and stack at new random addresses, and threads and forks keep them. So they
   * identify a program even after it has become a daemon.
   */
  private final Map<String, RecordedProgram> programsByAddresses =
      Collections.synchronizedMap(new LinkedHashMap<>());

  /** The key has a process's id and start time, since ids are reused. */
  private final Map<String, RecordedProgram> latestProgramByProcess = new ConcurrentHashMap<>();

  /** Whether this machine can record a shell command without changing its behavior. */
  public static boolean canWatch(String command) {
    return SupervisorProbe.local().whyCannotWatchFileCalls().isEmpty()
        && !SET_UID.matcher(command).find();
  }

  public ProgramRecorder(Path socket) throws IOException {
    this.socket = socket;
    this.listener = new CallListener(socket, this::record);
  }

  /** Wraps a command line so that it runs under this recorder. */
  public List<String> wrap(List<String> command) {
    byte[] filter =
        new CallFilter(
                call -> FILE_EFFECTS.contains(call.effect) || OTHER_CALLS.contains(call),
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
      boolean isWrite = call.syscall.effect == Effect.WRITE;
      if (!isWrite || call.descriptor() == STANDARD_OUTPUT) {
        callerOf(call).record(call);
      }
    } catch (IOException | InvalidPathException e) {
      // The traced process has exited, or its call has no valid path.
    } finally {
      call.proceed();
    }
  }

  private RecordedProgram callerOf(CallListener.Call call) throws IOException {
    List<String> status = statusFields(call.threadId);
    RecordedProgram program = programsByAddresses.get(addressesIn(status));
    if (program == null) {
      String process = call.threadId + " " + status.get(START_TIME_FIELD);
      program =
          new RecordedProgram(
              call,
              programOf(Long.parseLong(status.get(PARENT_FIELD))),
              Optional.ofNullable(latestProgramByProcess.get(process)));
      latestProgramByProcess.put(process, program);
      programsByAddresses.put(addressesIn(status), program);
    }
    return program;
  }

  /** The program that a process runs; empty if it is not one of this command, or has ended. */
  public Optional<RecordedProgram> programOf(long pid) {
    try {
      return Optional.ofNullable(programsByAddresses.get(addressesIn(statusFields(pid))));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static List<String> statusFields(long pid) throws IOException {
    String status =
        Files.readString(Path.of("/proc/" + pid + "/stat"), StandardCharsets.ISO_8859_1);
    return List.of(status.substring(status.lastIndexOf(')') + 2).split(" "));
  }

  private static String addressesIn(List<String> status) {
    return status.get(CODE_ADDRESS_FIELD) + " " + status.get(STACK_ADDRESS_FIELD);
  }

  /** The programs in the order in which they started. */
  public List<RecordedProgram> programs() {
    return List.copyOf(programsByAddresses.values());
  }

  @Override
  public void close() {
    listener.close();
  }
}
