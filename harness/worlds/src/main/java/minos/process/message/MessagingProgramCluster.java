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
import minos.cluster.Node;
import minos.cluster.ServerExit;
import minos.cluster.SystemUnderTest.Setup;
import minos.local.MachineLoad;
import minos.process.ClusterPrograms;
import minos.time.Time;
import minos.time.WallClock;

/** A cluster of programs on this machine that exchange messages through Minos. */
public final class MessagingProgramCluster implements Cluster {
  /**
   * Programs written as an exercise may take long to replace a lost leader: Maelstrom's own Raft up
   * to 4 s.
   */
  private static final Duration TAKEOVER = Duration.ofSeconds(10);

  private final MessageProtocol dialect;
  private final List<String> words;
  private final MessageLog log;
  private final MessageNetwork post;
  private final ClusterPrograms programs;

  private MessagingProgramCluster(MessageProtocol dialect, Setup setup, Path folder, Time time) {
    this.dialect = dialect;
    this.words = setup.deployment().program();
    this.log = new MessageLog(folder);
    log.began(time.nanos(), WallClock.now());
    this.post =
        new MessageNetwork(time, setup.nodes(), setup.deployment().latency(), setup.seed(), log);
    this.programs =
        new ClusterPrograms(
            setup,
            folder,
            time,
            outputFiles ->
                new MessagingProgram.MessagingLauncher(dialect, post, time, words, outputFiles));
    dialect.begin(post);
  }

  /**
   * Starts all programs and waits until they are ready.
   *
   * @param setup with the command of a node, which the protocol completes
   * @throws ClusterFailed with the last output of the first program that is not ready
   */
  public static MessagingProgramCluster start(MessageProtocol dialect, Setup setup, Time time)
      throws ClusterFailed {
    MessagingProgramCluster cluster =
        new MessagingProgramCluster(dialect, setup, ClusterPrograms.folder(), time);
    try {
      cluster.programs.start(setup.nodes());
      return cluster;
    } catch (RuntimeException e) {
      cluster.close();
      throw e;
    } catch (ClusterFailed e) {
      cluster.close();
      throw new ClusterFailed(
          "the programs did not start (%s): %s"
              .formatted(String.join(" ", setup.deployment().program()), e.getMessage()),
          e);
    }
  }

  @Override
  public List<Node> nodes() {
    return programs.nodes();
  }

  @Override
  public Network network() {
    return post;
  }

  @Override
  public Client open(int process) {
    return dialect.open(process, post);
  }

  @Override
  public Optional<String> leader() {
    return primaries().stream().findFirst();
  }

  @Override
  public List<String> primaries() {
    return dialect.primaries();
  }

  @Override
  public boolean answersWhoLeads() {
    return true;
  }

  @Override
  public Map<String, String> description() {
    return new TreeMap<>(
        Map.of("program", String.join(" ", words), "network", "simulated by Minos, from the seed"));
  }

  @Override
  public List<String> remarks() {
    return dialect.remarks();
  }

  @Override
  public OptionalLong messages() {
    return OptionalLong.of(post.betweenNodes() + post.withServices());
  }

  @Override
  public List<String> deaths() {
    return programs.diagnoses();
  }

  @Override
  public List<ServerExit> exits() {
    return programs.exits();
  }

  @Override
  public Duration takeover() {
    return TAKEOVER;
  }

  @Override
  public Optional<String> overload() {
    return MachineLoad.here().filter(MachineLoad::isHeavy).map(MachineLoad::toString);
  }

  @Override
  public boolean isExtinct() {
    return programs.areGoneForGood();
  }

  @Override
  public void collectLogs(Path target) throws IOException {
    log.close();
    Files.createDirectories(target);
    log.copyTo(target);
    programs.copyOutput(target);
  }

  @Override
  public void close() {
    programs.end();
    log.close();
    programs.close();
  }
}
