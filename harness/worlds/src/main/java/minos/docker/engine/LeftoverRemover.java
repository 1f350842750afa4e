package minos.docker.engine;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import minos.cluster.ClusterFailed;
import minos.docker.ContainerSpec;
import minos.docker.Engine;
import minos.local.Folders;
import minos.local.OwnerProcess;
import minos.log.MinosLog;
import minos.time.Polling;
import org.jspecify.annotations.Nullable;

/**
 * Removes the containers, volumes and networks left behind by killed runs. Finds them by label.
 * Never touches clusters that the user asked to keep, or the resources of running Minos processes.
 */
public final class LeftoverRemover {
  private static final MinosLog LOG = MinosLog.of(LeftoverRemover.class);
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(3);
  private static final List<String> OWN_LABEL = List.of(DockerLabels.MINOS + "=1");

  private LeftoverRemover() {}

  /** Kinds of leftovers, in the order of their removal. */
  public enum Kind {
    CONTAINER,
    VOLUME,
    NETWORK,
    FOLDER
  }

  /**
   * A container, volume, network or temporary folder of a killed run.
   *
   * @param run the name of the run that created it; "build" for every folder
   */
  public record Leftover(Kind kind, String name, String run) {
    @Override
    public String toString() {
      return kind.name().toLowerCase(Locale.ROOT) + " " + name;
    }
  }

  /** Finds all resources whose Minos process has ended. */
  public static List<Leftover> find(Engine engine) throws ClusterFailed {
    List<Leftover> leftovers = new ArrayList<>(findByLabels(engine, LeftoverRemover::isAbandoned));
    TemporaryFolders.findAbandoned()
        .forEach(folder ->
            leftovers.add(new Leftover(Kind.FOLDER, folder.toString(), /* run= */ "build")));
    return List.copyOf(leftovers);
  }

  /**
   * The shell commands that remove all kept clusters, even if their Minos process is still running.
   */
  public static List<String> keptRemovalCommands(Engine engine) throws ClusterFailed {
    return findByLabels(engine, labels -> labels.containsKey(DockerLabels.KEPT)).stream()
        .map(Leftover::run)
        .distinct()
        .map(ContainerSpec::removal)
        .toList();
  }

  /**
   * Removes all resources whose Minos process has ended, and checks the result.
   *
   * @return the removed leftovers
   * @throws ClusterFailed if any leftover remains
   */
  public static List<Leftover> remove(Engine engine) throws ClusterFailed {
    List<Leftover> leftovers = find(engine);
    DockerObjectRemover remover = new DockerObjectRemover(engine);
    for (Leftover leftover : leftovers) {
      LOG.info("removing {} of killed run {}", leftover, leftover.run());
      switch (leftover.kind()) {
        case CONTAINER -> remover.removeContainer(leftover.name());
        case VOLUME -> remover.removeVolume(leftover.name());
        case NETWORK -> remover.removeNetwork(leftover.name());
        case FOLDER -> Folders.deleteTemporary(Path.of(leftover.name()));
      }
    }
    requireGone(engine, leftovers);
    return leftovers;
  }

  /**
   * Fails if leftovers remain; waits a moment first, since another Minos process may be removing
   * them.
   */
  private static void requireGone(Engine engine, List<Leftover> leftovers) throws ClusterFailed {
    List<Leftover> remaining = new ArrayList<>(leftovers);
    Polling.Condition<ClusterFailed> areGone =
        () -> {
          remaining.retainAll(find(engine));
          return remaining.isEmpty();
        };
    if (!remaining.isEmpty() && !Polling.untilWithLongPauses(REMOVAL_TIMEOUT, areGone)) {
      throw new ClusterFailed("cannot remove leftovers of a killed run: " + remaining);
    }
  }

  /**
   * Summarizes leftovers in one line for each run: {@code raft-kv-register-2026: 5 containers, 5
   * volumes, 1 network}.
   */
  public static List<String> summarizeByRun(List<Leftover> leftovers) {
    Map<String, Map<Kind, Long>> countsByRun =
        leftovers.stream()
            .collect(
                groupingBy(
                    Leftover::run,
                    TreeMap::new,
                    groupingBy(Leftover::kind, TreeMap::new, counting())));
    return countsByRun.entrySet().stream()
        .map(run -> run.getKey() + ": " + formatCounts(run.getValue()))
        .toList();
  }

  private static String formatCounts(Map<Kind, Long> countsByKind) {
    return countsByKind.entrySet().stream()
        .map(entry -> formatCount(entry.getKey(), entry.getValue()))
        .collect(joining(", "));
  }

  private static String formatCount(Kind kind, long count) {
    return count + " " + kind.name().toLowerCase(Locale.ROOT) + (count == 1 ? "" : "s");
  }

  static boolean isAbandoned(Map<String, String> labels) {
    Optional<OwnerProcess> owner =
        Optional.ofNullable(labels.get(DockerLabels.OWNER)).flatMap(OwnerProcess::parse);
    return !labels.containsKey(DockerLabels.KEPT)
        && owner.filter(OwnerProcess::hasExited).isPresent();
  }

  private static List<Leftover> findByLabels(
      Engine engine, Predicate<Map<String, String>> labelFilter) throws ClusterFailed {
    DockerClient client = engine.client();
    List<Labelled> objects = new ArrayList<>();
    try {
      for (Container it :
          client.listContainersCmd().withShowAll(true).withLabelFilter(OWN_LABEL).exec()) {
        objects.add(
            new Labelled(Kind.CONTAINER, it.getNames()[0].replaceFirst("^/", ""), it.getLabels()));
      }
      var volumes = client.listVolumesCmd().withFilter("label", OWN_LABEL).exec().getVolumes();
      if (volumes != null) {
        volumes.forEach(it -> objects.add(new Labelled(Kind.VOLUME, it.getName(), it.getLabels())));
      }
      for (Network it : client.listNetworksCmd().withFilter("label", OWN_LABEL).exec()) {
        objects.add(new Labelled(Kind.NETWORK, it.getName(), it.getLabels()));
      }
    } catch (DockerException e) {
      throw new ClusterFailed("cannot list the containers of Docker: " + Engine.reason(e), e);
    }
    List<Leftover> leftovers = new ArrayList<>();
    for (Labelled it : objects) {
      if (it.labels != null && labelFilter.test(it.labels)) {
        leftovers.add(new Leftover(it.kind, it.name, it.labels.getOrDefault(DockerLabels.RUN, "")));
      }
    }
    return leftovers;
  }

  private record Labelled(Kind kind, String name, @Nullable Map<String, String> labels) {}
}
