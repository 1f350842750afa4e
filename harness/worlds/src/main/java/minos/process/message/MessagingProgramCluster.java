package minos.process.message;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import minos.cluster.Client;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Network;
import minos.cluster.ServerExit;
import minos.cluster.SystemUnderTest.Setup;
import minos.process.ClusterPrograms;
import minos.process.ProtocolViolations;
import minos.process.RunningProgram;
import minos.time.Time;
import minos.time.WallClock;

/** A cluster of programs on this machine that exchange messages through Minos. */
public final class MessagingProgramCluster extends ClusterPrograms implements Cluster {
  /**
   * Teaching implementations can be slow to elect a new leader; Maelstrom's own Raft takes up to 4
   * s.
   */
  private static final Duration FAILOVER_TIME = Duration.ofSeconds(10);

  private final MessageProtocol protocol;
  private final List<String> userCommand;
  private final MessageLog log;
  private final MessageNetwork messageNetwork;

  private MessagingProgramCluster(MessageProtocol protocol, Setup setup, Path folder, Time time) {
    super(setup.nodes(), setup.logs(), folder, time);
    this.protocol = protocol;
    this.userCommand = setup.deployment().program();
    this.log = new MessageLog(folder);
    log.logStart(time.nanos(), WallClock.now());
    this.messageNetwork =
        new MessageNetwork(time, setup.nodes(), setup.deployment().latency(), setup.seed(), log);

    protocol.beforeStart(messageNetwork);
  }

  /**
   * Starts all programs and waits until they are ready.
   *
   * @param setup contains the command of a node, to which the protocol adds its arguments
   * @throws ClusterFailed with the last output of the first program that is not ready
   */
  public static MessagingProgramCluster start(MessageProtocol protocol, Setup setup, Time time)
      throws ClusterFailed {
    MessagingProgramCluster cluster =
        new MessagingProgramCluster(protocol, setup, createFolder(), time);
    try {
      cluster.start(setup.nodes());
      return cluster;
    } catch (RuntimeException e) {
      cluster.close();
      throw e;
    } catch (ClusterFailed e) {
      List<ServerExit> exits = cluster.exits();
      cluster.close();
      throw new ClusterFailed(
              "the programs did not start (%s): %s"
                  .formatted(String.join(" ", setup.deployment().program()), e.getMessage()),
              e)
          .withExits(exits);
    }
  }

  @Override
  protected RunningProgram launch(String node, ProtocolViolations violations) throws IOException {
    return new MessagingProgram(
        node, protocol, messageNetwork, time, userCommand, outputFiles, violations);
  }

  @Override
  public Network network() {
    return messageNetwork;
  }

  @Override
  public Client open(int process) {
    return protocol.openClient(process, messageNetwork);
  }

  @Override
  public Optional<String> leader() {
    return primaries().stream().findFirst();
  }

  @Override
  public List<String> primaries() {
    return protocol.primaries();
  }

  @Override
  public boolean answersWhoLeads() {
    return true;
  }

  @Override
  public Map<String, String> description() {
    return new TreeMap<>(
        Map.of(
            "program",
            String.join(" ", userCommand),
            "network",
            "simulated by Minos, from the seed"));
  }

  @Override
  public List<String> remarks() {
    return protocol.remarks();
  }

  @Override
  public OptionalLong messages() {
    return OptionalLong.of(
        messageNetwork.nodeMessageCount() + messageNetwork.serviceMessageCount());
  }

  @Override
  public Duration takeover() {
    return FAILOVER_TIME;
  }

  @Override
  public void collectLogs(Path target) throws IOException {
    log.close();
    Files.createDirectories(target);
    log.copyTo(target);
    copyOutput(target);
  }

  @Override
  public void close() {
    killAll();
    log.close();
    super.close();
  }
}
