package minos.docker.engine;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Container;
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
  private static final String OWN_LABEL_FILTER = DockerLabels.MINOS + "=1";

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
    List<Leftover> leftovers = new ArrayList<>();
    try {
      for (Container container :
          engine
              .client()
              .listContainersCmd()
              .withShowAll(true)
              .withLabelFilter(List.of(OWN_LABEL_FILTER))
              .exec()) {
        String name = container.getNames()[0].replaceFirst("^/", "");
        addIfMatching(leftovers, labelFilter, Kind.CONTAINER, name, container.getLabels());
      }
      var volumes =
          engine
              .client()
              .listVolumesCmd()
              .withFilter("label", List.of(OWN_LABEL_FILTER))
              .exec()
              .getVolumes();
      if (volumes != null) {
        volumes.forEach(volume ->
            addIfMatching(
                leftovers, labelFilter, Kind.VOLUME, volume.getName(), volume.getLabels()));
      }
      engine
          .client()
          .listNetworksCmd()
          .withFilter("label", List.of(OWN_LABEL_FILTER))
          .exec()
          .forEach(network ->
              addIfMatching(
                  leftovers, labelFilter, Kind.NETWORK, network.getName(), network.getLabels()));
    } catch (DockerException e) {
      throw new ClusterFailed("cannot list the containers of Docker: " + Engine.reason(e), e);
    }
    return List.copyOf(leftovers);
  }

  private static void addIfMatching(
      List<Leftover> leftovers,
      Predicate<Map<String, String>> labelFilter,
      Kind kind,
      String name,
      @Nullable Map<String, String> labels) {
    if (labels != null && labelFilter.test(labels)) {
      leftovers.add(new Leftover(kind, name, labels.getOrDefault(DockerLabels.RUN, "")));
    }
  }
}
