package minos.store.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import minos.cluster.ClientContractViolationException;
import minos.host.cluster.ServerLocation;
import minos.process.ClientPrograms;
import minos.store.description.ClientProgramDescription;
import minos.store.description.ClusterPlaceholders;
import minos.time.Time;

/**
 * Manages the client programs of a run. Runs on the event loop.
 *
 * <p>Programs are reused: each unknown outcome starts a new process in the history, but a client
 * program may be slow to start.
 */
public final class ClientProgramPool {
  private static final Duration START_MAX = Duration.ofSeconds(30);

  /** The run fails after this many programs exit before their first answer. */
  private static final int FAILED_STARTS_MAX = 3;

  private final ClientProgramDescription command;
  private final ClusterPlaceholders cluster;
  private final List<ServerLocation> servers;
  private final Time time;
  private final ClientPrograms programs;
  private final List<ClientProgramSession> idle = new ArrayList<>();
  private int started;
  private int failedStarts;
  private boolean answered;
  private String mistake = "";

  public ClientProgramPool(
      ClientProgramDescription command,
      ClusterPlaceholders cluster,
      ClientPrograms programs,
      Time time) {
    this.command = command;
    this.cluster = cluster;
    this.servers = cluster.ofClients();
    this.time = time;
    this.programs = programs;
  }

  /**
   * @throws ClientContractViolationException if a program broke the protocol
   */
  void requireUsable() {
    if (!mistake.isEmpty()) {
      throw new ClientContractViolationException(command.place() + ": " + mistake);
    }
  }

  /** The names of the servers. */
  List<String> nodes() {
    return servers.stream().map(ServerLocation::node).toList();
  }

  /** Returns an idle program for a server, or starts a new one. */
  ClientProgramSession connect(int server) {
    int place = server % servers.size();
    for (Iterator<ClientProgramSession> each = idle.iterator(); each.hasNext(); ) {
      ClientProgramSession connection = each.next();
      if (connection.server() == place) {
        each.remove();
        if (!connection.hasEnded()) {
          return connection;
        }
      }
    }
    return start(place);
  }

  private ClientProgramSession start(int place) {
    ServerLocation server = servers.get(place);
    ClientProgramSession connection = new ClientProgramSession(place, server.node(), time, this);
    String name = "client-" + started++;
    try {
      connection.runs(programs.start(name, command.command(server.node(), cluster), connection));
    } catch (IOException e) {
      reject("does not start: " + e.getMessage());
      requireUsable();
    }
    return connection;
  }

  void giveBack(ClientProgramSession connection) {
    connection.forget();
    if (connection.isReusable(START_MAX.toNanos())) {
      idle.add(connection);
    } else {
      connection.close();
    }
  }

  void hasAnswered() {
    answered = true;
  }

  /**
   * Handles the exit of a program; ends the run if no program has ever answered. During faults this
   * is normal, but if no program ever answered, the command is wrong.
   */
  void endedWithoutAnswer(String how) {
    failedStarts++;
    if (!answered && failedStarts >= FAILED_STARTS_MAX) {
      // The first that was started may still be running.
      String words =
          IntStream.range(0, started)
              .mapToObj(client -> programs.lastOutput("client-" + client))
              .filter(it -> !it.isEmpty())
              .findFirst()
              .orElse("");
      reject(how + " before its first answer" + (words.isEmpty() ? "" : ": " + words));
    }
  }

  /** Ends the run because the program violated the protocol. */
  void reject(String what) {
    if (mistake.isEmpty()) {
      mistake = "client " + what;
    }
  }
}
