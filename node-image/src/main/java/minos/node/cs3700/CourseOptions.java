package minos.node.cs3700;

import java.util.List;
import java.util.Optional;
import minos.node.memory.InMemoryServerOptions;
import minos.raft.RaftTimeouts;

/**
 * The command line for running under the simulator of the university course CS3700: Minos options,
 * then {@code --cs3700}, then the course simulator's arguments.
 *
 * @param port the simulated network's loopback port
 * @param peerIds the ids of the other replicas
 */
public record CourseOptions(
    int port, String id, List<String> peerIds, InMemoryServerOptions server) {
  /** The flag that selects CS3700 mode. */
  public static final String FLAG = "--cs3700";

  private static final int PORT_MAX = 65_535;

  /**
   * The default timeouts tolerate lost heartbeats. More frequent heartbeats would lower the score
   * that the course's simulator awards.
   */
  private static final InMemoryServerOptions DEFAULTS =
      new InMemoryServerOptions(
          /* flaw= */ Optional.empty(),
          RaftTimeouts.ofMillis(/* electionMin= */ 450, /* heartbeat= */ 150));

  /**
   * Parses the command line.
   *
   * @throws IllegalArgumentException with a one-line message for the user
   */
  public static CourseOptions parse(List<String> arguments) {
    int flagIndex = arguments.indexOf(FLAG);
    List<String> simulatorArguments = arguments.subList(flagIndex + 1, arguments.size());
    if (simulatorArguments.size() < 2) {
      throw new IllegalArgumentException(
          FLAG
              + " needs a port, an id and the ids of the other replicas: "
              + FLAG
              + " 8000 0000 0001 0002");
    }
    InMemoryServerOptions server = DEFAULTS.withOverrides(arguments.subList(0, flagIndex), FLAG);
    long port = InMemoryServerOptions.parsePositive(simulatorArguments.getFirst());
    if (port > PORT_MAX) {
      throw new IllegalArgumentException(FLAG + " " + port + ": not a port number");
    }
    return new CourseOptions(
        (int) port,
        /* id= */ simulatorArguments.get(1),
        List.copyOf(simulatorArguments.subList(2, simulatorArguments.size())),
        server);
  }
}
