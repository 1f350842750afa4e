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
 * Pools the client programs of a run: the user's executables that talk to the store. Runs on the
 * event loop.
 *
 * <p>After an unknown outcome, the history continues with a new logical process. That process may
 * reuse a running program, since programs can be slow to start.
 */
public final class ClientProgramPool {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  /** The run fails after this many programs exit before their first answer. */
  private static final int FAILED_STARTS_MAX = 3;

  private final ClientProgramDescription description;
  private final ClusterPlaceholders placeholders;
  private final List<ServerLocation> servers;
  private final Time time;
  private final ClientPrograms programs;
  private final List<ClientProgramSession> idle = new ArrayList<>();
  private int startedCount;
  private int failedStarts;
  private boolean hasAnyAnswer;
  private String protocolViolation = "";

  public ClientProgramPool(
      ClientProgramDescription description,
      ClusterPlaceholders placeholders,
      ClientPrograms programs,
      Time time) {
    this.description = description;
    this.placeholders = placeholders;
    this.servers = placeholders.clientFacingServers();
    this.time = time;
    this.programs = programs;
  }

  /**
   * Checks that the run can continue.
   *
   * @throws ClientContractViolationException if a program broke the protocol
   */
  void requireUsable() {
    if (!protocolViolation.isEmpty()) {
      throw new ClientContractViolationException(description.location() + ": " + protocolViolation);
    }
  }

  /** The names of the servers. */
  List<String> nodes() {
    return servers.stream().map(ServerLocation::node).toList();
  }

  /** Returns an idle program for a server, or starts a new one. The server's index wraps around. */
  ClientProgramSession acquire(int server) {
    int serverIndex = server % servers.size();
    for (Iterator<ClientProgramSession> iterator = idle.iterator(); iterator.hasNext(); ) {
      ClientProgramSession session = iterator.next();
      if (session.serverIndex() == serverIndex) {
        iterator.remove();
        if (!session.hasEnded()) {
          return session;
        }
      }
    }
    return start(serverIndex);
  }

  private ClientProgramSession start(int serverIndex) {
    ServerLocation server = servers.get(serverIndex);
    ClientProgramSession session = new ClientProgramSession(serverIndex, server.node(), time, this);
    String name = "client-" + startedCount;
    startedCount++;
    try {
      session.attach(
          programs.start(name, description.command(server.node(), placeholders), session));
    } catch (IOException e) {
      recordProtocolViolation("does not start: " + e.getMessage());
      requireUsable(); // throws
    }
    return session;
  }

  void release(ClientProgramSession session) {
    session.abandonRequests();
    if (session.isReusable(/* startupMaxNanos= */ START_TIMEOUT.toNanos())) {
      idle.add(session);
    } else {
      session.close();
    }
  }

  void recordAnswer() {
    hasAnyAnswer = true;
  }

  /**
   * Handles a program that exited before its first answer. That is normal during faults. But if it
   * happens repeatedly and no program has ever answered, the command is wrong and the run ends.
   */
  void recordFailedStart(String exitReason) {
    failedStarts++;
    if (!hasAnyAnswer && failedStarts >= FAILED_STARTS_MAX) {
      // Some programs may still be running silently, so quote the first that has any output.
      String lastOutput =
          IntStream.range(0, startedCount)
              .mapToObj(client -> programs.lastOutput("client-" + client))
              .filter(it -> !it.isEmpty())
              .findFirst()
              .orElse("");
      recordProtocolViolation(
          exitReason
              + " before its first answer"
              + (lastOutput.isEmpty() ? "" : ": " + lastOutput));
    }
  }

  /** Records the first protocol violation; {@link #requireUsable} then ends the run. */
  void recordProtocolViolation(String problem) {
    if (protocolViolation.isEmpty()) {
      protocolViolation = "client " + problem;
    }
  }
}
