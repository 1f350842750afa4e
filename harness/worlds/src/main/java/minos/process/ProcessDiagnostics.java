package minos.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import minos.cluster.FaultNotInjected;
import minos.cluster.ServerExit;
import minos.host.Gdb;
import minos.host.StackDumper;
import minos.time.Polling;

/** Records a node's crashes and collects their stack traces. Guarded by the node's lock. */
final class ProcessDiagnostics {
  private static final int CRASHES_MAX = 10;
  private static final Duration CORE_DUMP_TIMEOUT = Duration.ofSeconds(10);

  private final String node;
  private final ProgramOutput output;
  private final Map<ProcessTree, ServerExit> crashes = new LinkedHashMap<>();
  private int startCount;

  /**
   * Where the output of each start begins. A weak map, since a long run restarts a server thousands
   * of times.
   */
  private final Map<ProcessTree, ProgramOutput.Position> startPositions = new WeakHashMap<>();

  ProcessDiagnostics(String node, ProgramOutput output) {
    this.node = node;
    this.output = output;
  }

  void recordStart(ProcessTree program, ProgramOutput.Position outputStart) {
    startCount++;
    startPositions.put(program, outputStart);
  }

  private ProgramOutput.Position outputStartOf(ProcessTree program) {
    return startPositions.getOrDefault(program, ProgramOutput.Position.START);
  }

  /** The last output of a program, with its exit code if it has ended. */
  String statusAndLastOutput(ProcessTree program) {
    // After an exit, use only the output since this start. For a running program, include older
    // output too: it may show why a server in a crash loop is not ready.
    String lastOutput =
        program.state().isGone()
            ? output.crashReason(node, outputStartOf(program))
            : output.crashReason(node);
    return program.describeStatus()
        + (startCount > 1 && program.state().isGone() ? " after a restart" : "")
        + (lastOutput.isEmpty() ? " without any output" : "; last output: " + lastOutput);
  }

  /** Records the exit of the latest program, once. */
  void addCrash(ProcessTree program) {
    if (crashes.size() < CRASHES_MAX) {
      crashes.putIfAbsent(
          program,
          new ServerExit(
              node,
              node + " " + statusAndLastOutput(program),
              program.describeStatus(),
              OptionalLong.of(program.exitTimeNanos()),
              output.readSince(node, outputStartOf(program)),
              /* coreDumpStack= */ ""));
    }
  }

  /**
   * The crashes so far. Once a crash has a stack from the core dump, later crashes with the same
   * exit status are omitted, since a node keeps only one dump.
   *
   * @param diagnosis describes the first crash, including the node's protocol violations
   */
  List<ServerExit> exits(String diagnosis) {
    List<ServerExit> exits = new ArrayList<>();
    crashes.forEach((program, exit) -> {
      boolean repeatsDumpedCrash =
          exits.stream()
              .anyMatch(earlier ->
                  !earlier.coreDumpStack().isEmpty() && earlier.status().equals(exit.status()));
      if (!repeatsDumpedCrash) {
        exits.add(
            program.hasCoreDump()
                ? exit.withCoreStack(Gdb.crashStack(output.coreFile(node)))
                : exit);
      }
    });
    if (exits.isEmpty()) {
      return List.of(ServerExit.fromMessage(diagnosis));
    }
    exits.set(0, exits.getFirst().withMessage(diagnosis));
    return List.copyOf(exits);
  }

  String dumpStacks(ProcessTree program) throws FaultNotInjected {
    ProgramOutput.Position before = output.endPosition(node);
    String stacks = StackDumper.dump(program.pids(), () -> output.readSince(node, before));
    if (!stacks.isEmpty() || program.pids().size() != 1) {
      return stacks;
    }
    // Yama's ptrace restriction (as on Ubuntu) can stop gdb from attaching, so force a core dump
    // instead.
    program.signal("ABRT");
    boolean hasEnded = Polling.until(CORE_DUMP_TIMEOUT, () -> program.state().isGone());
    return output.readSince(node, before)
        + (hasEnded && program.hasCoreDump() ? Gdb.coreStacks(output.coreFile(node)) : "");
  }
}
