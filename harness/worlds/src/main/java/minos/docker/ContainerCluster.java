package minos.docker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import minos.cluster.BrokenOff;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.docker.engine.EngineRequirements;
import minos.docker.engine.LeftoverRemover;
import minos.docker.image.ImagePuller;
import minos.docker.network.ContainerReachability;
import minos.docker.node.ContainerLayout;
import minos.docker.node.KeptClusterHealer;
import minos.host.cluster.ServerCluster;
import minos.text.MinosCommandName;
import minos.time.Time;

/**
 * What all systems under test in containers need: the check of the engine, the clean-up, and the
 * start.
 */
public final class ContainerCluster {
  private ContainerCluster() {}

  /** Provides the image of a system; see {@link Images#ensure}. */
  public interface Image {
    /** Builds the image if it is missing or outdated; returns its name or id. */
    String ensure(Engine engine) throws ClusterFailed;
  }

  /**
   * Why containers of an image cannot be started now; empty if they can.
   *
   * @param image the image; it may be missing if the base image, from which it is built, is
   *     available
   */
  public static Optional<String> unavailable(String image) {
    try (Engine engine = Engine.find()) {
      Optional<String> problem = EngineRequirements.whyUnusable(engine);
      if (problem.isPresent()) {
        return problem;
      }
      if (Images.id(engine, Images.BASE).isPresent() || Images.id(engine, image).isPresent()) {
        // Throws if the containers cannot be reached.
        ContainerReachability ignored = ContainerReachability.of(engine);
        return Optional.empty();
      }
      return ImagePuller.whyCannotPull(engine, Images.BASE)
          .map(why ->
              "Docker has no image %s and cannot pull it (%s); %s doctor --fix creates it"
                  .formatted(Images.BASE, why, MinosCommandName.get()));
    } catch (Engine.Unreachable e) {
      return Optional.of(
          e.getMessage() + "; " + MinosCommandName.get() + " doctor --fix installs one");
    } catch (ClusterFailed e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Cleans up after killed runs: removes their leftovers, and heals the clusters that were meant to
   * outlive them. Returns a message for each action.
   */
  public static List<String> removeLeftovers(List<BrokenOff> abandonedRuns) throws ClusterFailed {
    try (Engine engine = Engine.connect()) {
      List<String> messages = new ArrayList<>();
      LeftoverRemover.summarizeByRun(LeftoverRemover.remove(engine))
          .forEach(run -> messages.add("removed leftovers of a killed run: " + run));
      for (BrokenOff run : abandonedRuns) {
        messages.addAll(KeptClusterHealer.heal(engine, run));
      }
      return messages;
    }
  }

  /**
   * Starts the nodes and waits until they are ready.
   *
   * @param imageOverride the user's replacement for the default image, or empty
   * @param defaultImage the system's own image
   * @param specFactory creates the spec from the image's name
   * @param clusterFactory creates the cluster from the started nodes, which may not be ready yet
   */
  public static Cluster start(
      String imageOverride,
      Image defaultImage,
      Function<String, ContainerSpec> specFactory,
      Function<Containers, ServerCluster> clusterFactory,
      Time time,
      StartProgress progress)
      throws ClusterFailed {
    Containers.Preparation preparation =
        engine -> {
          String image =
              imageOverride.isEmpty()
                  ? defaultImage.ensure(engine)
                  : requireImage(engine, imageOverride);
          return ContainerLayout.of(specFactory.apply(image));
        };
    Containers containers = Containers.create(preparation, time).startAll(progress);
    return ServerCluster.start(containers, () -> clusterFactory.apply(containers), time, progress);
  }

  /** Checks that the image exists, before anything is created. */
  private static String requireImage(Engine engine, String image) throws ClusterFailed {
    if (Images.id(engine, image).isEmpty()) {
      throw new ClusterFailed(
          "Docker has no image %s: pull it (docker pull %s) or drop --image"
              .formatted(image, image));
    }
    return image;
  }
}
