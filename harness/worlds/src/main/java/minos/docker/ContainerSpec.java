package minos.docker;

import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import minos.cluster.StoredFiles;
import minos.docker.engine.DockerLabels;
import minos.host.clock.ServerClocks;

/**
 * The specification of a cluster in containers.
 *
 * @param run the name of the run; part of all names and labels
 * @param image the image of every node
 * @param keep whether to keep the containers, volumes and network when the cluster is closed
 * @param hasTools whether the image has bash and the tools for network faults; if not, faults are
 *     injected from a sidecar container of each node
 */
public record ContainerSpec(
    String run, String image, List<NodeSpec> nodes, boolean keep, boolean hasTools) {

  /**
   * Creates the specification for an image with bash, and with iptables if partitions are needed.
   */
  public ContainerSpec(String run, String image, List<NodeSpec> nodes, boolean keep) {
    this(run, image, nodes, keep, /* hasTools= */ true);
  }

  /**
   * The specification of one container. All nodes can resolve one another's names.
   *
   * @param command the node's command; empty for the image's command
   * @param ports the ports for clients; published if the Docker host is another machine
   * @param dataPath the folder in the container that is kept on a volume
   * @param files the files in the container that are collected with the logs, see {@link
   *     minos.host.cluster.FileGlob}
   * @param layout recognizes logs and snapshots by their names in the data folder
   * @param diskMegabytes the size of a dedicated file system for the data folder; 0 for an ordinary
   *     volume
   * @param settings rarely needed settings
   */
  public record NodeSpec(
      String name,
      List<String> command,
      Map<String, String> environment,
      List<Integer> ports,
      String dataPath,
      List<String> files,
      BiPredicate<StoredFiles.Kind, String> layout,
      int diskMegabytes,
      ContainerSettings settings) {

    /** The folders in the container that are kept on volumes. */
    public List<String> dataPaths() {
      return Stream.concat(Stream.of(dataPath), settings.moreData().stream())
          .filter(path -> !path.isEmpty())
          .toList();
    }
  }

  /**
   * Wraps the command of a node so that its clocks can be set, with libfaketime. Each reading of
   * the clock then takes a few microseconds longer.
   *
   * @param command must read the clock through the C library
   */
  public static List<String> withClocks(List<String> command) {
    return ServerClocks.withFaketime(command);
  }

  /** The name of the run, in a form that Docker accepts for containers and networks. */
  public String runName() {
    return "minos-" + run.replaceAll("[^a-zA-Z0-9_.-]", "-");
  }

  public String containerName(NodeSpec node) {
    return runName() + "-" + node.name();
  }

  /** The shell command that removes a kept run's containers, volumes and networks. */
  public static String removal(String run) {
    String filter = " --filter label=" + DockerLabels.RUN + "=" + run;
    return "docker rm -f $(docker ps -aq"
        + filter
        + "); docker volume rm $(docker volume ls -q"
        + filter
        + "); docker network rm $(docker network ls -q"
        + filter
        + ")";
  }
}
