package minos.local;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * Finds unused ports below the ephemeral range. All clusters in this JVM share a counter, since an
 * assigned port looks free until its server binds it, and again while that server is down. For the
 * same reason each Minos process takes its ports from blocks that it has claimed: otherwise a
 * server of another process could answer in place of a node that was killed.
 */
public final class FreePorts {
  private static final int FIRST_PORT = 10_000;
  private static final int END_PORT_EXCLUSIVE = 30_000;
  private static final int VALID_PORT_MAX = 65_535;

  private static final int BLOCK_SIZE = 50;
  private static final int BLOCKS = (END_PORT_EXCLUSIVE - FIRST_PORT) / BLOCK_SIZE;

  /** Older blocks are given up, so that a long suite leaves ports for other processes. */
  private static final int CLAIMS_MAX = 10;

  /** The next port to try. The first depends on the pid, so that few were in use a moment ago. */
  private static int nextPort =
      FIRST_PORT + (int) (ProcessHandle.current().pid() % BLOCKS) * BLOCK_SIZE;

  /** A claim is a UDP socket on the first port of a block, which ends with its process. */
  private static final Deque<DatagramSocket> CLAIMS = new ArrayDeque<>();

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
      boolean beginsBlock = port % BLOCK_SIZE == 0;
      int following = port + (beginsBlock && !claim(port) ? BLOCK_SIZE : 1);
      nextPort = following < END_PORT_EXCLUSIVE ? following : FIRST_PORT;
      if (!beginsBlock && !RESERVED.remove(port) && take(port)) {
        return port;
      }
    }
    throw new IOException("no port from " + FIRST_PORT + " to " + END_PORT_EXCLUSIVE + " is free");
  }

  private static boolean claim(int firstPort) {
    if (CLAIMS.size() == CLAIMS_MAX) {
      CLAIMS.removeFirst().close();
    }
    try {
      CLAIMS.addLast(new DatagramSocket(firstPort, InetAddress.getLoopbackAddress()));
      return true;
    } catch (SocketException e) {
      return false;
    }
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
