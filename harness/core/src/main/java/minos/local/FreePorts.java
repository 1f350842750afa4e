package minos.local;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds unused ports below the ephemeral range. All clusters in this JVM share a counter, since an
 * assigned port looks free until its server binds it.
 */
public final class FreePorts {
  private static final int FIRST_PORT = 10_000;
  private static final int END_PORT_EXCLUSIVE = 30_000;
  private static final int VALID_PORT_MAX = 65_535;

  /** The distance between the first ports of processes with consecutive pids. */
  private static final int PORTS_PER_PID = 61;

  /**
   * The next port to try; the first one depends on the pid, so that Minos processes start at
   * different ports.
   */
  private static int nextPort =
      FIRST_PORT
          + (int)
              (ProcessHandle.current().pid() * PORTS_PER_PID % (END_PORT_EXCLUSIVE - FIRST_PORT));

  /** Ports that the counter skips once. */
  private static final Set<Integer> RESERVED = new HashSet<>();

  private static final BitSet GIVEN_OUT = new BitSet();

  private FreePorts() {}

  /** Whether Minos has chosen this port for one of its clusters. */
  static synchronized boolean wasGivenOut(int port) {
    return GIVEN_OUT.get(port);
  }

  /** Keeps {@link #allocate} from returning this port; returns whether it is free. */
  public static synchronized boolean reserve(int port) {
    RESERVED.add(port);
    return port > 0 && port <= VALID_PORT_MAX && take(port);
  }

  /** Returns a free port; a port is reused only after all others have been tried. */
  public static synchronized int allocate() throws IOException {
    for (int tried = FIRST_PORT; tried < END_PORT_EXCLUSIVE; tried++) {
      int port = nextPort;
      nextPort = port + 1 < END_PORT_EXCLUSIVE ? port + 1 : FIRST_PORT;
      if (!RESERVED.remove(port) && take(port)) {
        return port;
      }
    }
    throw new IOException("no port from " + FIRST_PORT + " to " + END_PORT_EXCLUSIVE + " is free");
  }

  private static boolean take(int port) {
    if (!isFree(port)) {
      return false;
    }
    GIVEN_OUT.set(port);
    return true;
  }

  /**
   * Tests the port by binding it without listening. A process that another thread starts at this
   * moment inherits the socket for some milliseconds, and a listening socket would block the port
   * for that long.
   */
  private static boolean isFree(int port) {
    try (Socket probe = new Socket()) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
