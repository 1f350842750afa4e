package minos.docker.setup;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.docker.Images;
import minos.docker.engine.EngineRequirements;
import minos.docker.engine.LeftoverRemover;
import minos.docker.image.ImagePuller;
import minos.docker.network.ContainerReachability;
import minos.local.LocalProgram;
import minos.text.MinosCommandName;

/**
 * Checks what this machine can run, and reports one finding after the other.
 *
 * @param listener receives every finding as soon as it is known
 * @param cleanup called once if an engine responds
 */
public record Doctor(Consumer<DoctorFinding> listener, Cleanup cleanup) {
  private static final String FIX_COMMAND = MinosCommandName.get() + " doctor --fix";

  /** Heals and removes leftovers of killed runs. */
  public interface Cleanup {
    /**
     * Performs the cleanup.
     *
     * @return the actions taken, one line each
     * @throws ClusterFailed if something could not be removed
     */
    List<String> run() throws ClusterFailed;
  }

  /**
   * Checks everything, and returns whether runs in containers are possible. Changes nothing except
   * for removing the leftovers of killed runs.
   */
  public boolean checkAll() {
    listener.accept(checkJdk());
    boolean canRunContainers = checkContainers();
    listener.accept(checkBrowser());
    return canRunContainers;
  }

  private static DoctorFinding checkJdk() {
    return DoctorFinding.ok("JDK", Runtime.version() + " in " + System.getProperty("java.home"));
  }

  private boolean checkContainers() {
    try (Engine engine = Engine.connect()) {
      listener.accept(
          DoctorFinding.ok(
              "Docker engine",
              "%s, API %s, kernel %s, at %s"
                  .formatted(
                      engine.version(), engine.apiVersion(), engine.kernel(), engine.endpoint())));
      checkLeftovers(engine);
      Optional<String> problem = EngineRequirements.whyUnusable(engine);
      problem.ifPresent(why ->
          listener.accept(
              DoctorFinding.missing(
                  "processes", why, "use cgroup v2, or a Docker engine that runs as root")));
      return checkImagesAndFaults(engine) && problem.isEmpty();
    } catch (ClusterFailed e) {
      listener.accept(
          DoctorFinding.missing("Docker engine", String.valueOf(e.getMessage()), FIX_COMMAND));
      for (String subject :
          List.of("leftovers", "base image", "node image", "route to containers")) {
        listener.accept(
            DoctorFinding.unknown(
                subject, "not tested, because no Docker engine responds", /* remedy= */ ""));
      }
      FaultSupportProbe.untestedFindings("not tested, because no Docker engine responds")
          .forEach(listener);
      return false;
    }
  }

  private void checkLeftovers(Engine engine) throws ClusterFailed {
    listener.accept(removeLeftovers());
    for (String removalCommand : LeftoverRemover.keptRemovalCommands(engine)) {
      listener.accept(
          DoctorFinding.ok("kept cluster", "kept as requested; to remove it: " + removalCommand));
    }
  }

  private DoctorFinding removeLeftovers() {
    try {
      List<String> actions = cleanup.run();
      return DoctorFinding.ok("leftovers", actions.isEmpty() ? "none" : String.join("; ", actions));
    } catch (ClusterFailed e) {
      return DoctorFinding.missing(
          "leftovers", String.valueOf(e.getMessage()), "remove it manually");
    }
  }

  /**
   * Returns whether a run with partitions looks possible. If there is an image, tests in a
   * container which faults work.
   */
  private boolean checkImagesAndFaults(Engine engine) {
    Optional<String> baseImageId = Images.id(engine, Images.BASE);
    List<String> builtImages = Images.built(engine);
    DoctorFinding baseImageFinding =
        baseImageId
            .map(id -> DoctorFinding.ok("base image", Images.BASE + " " + Images.shortId(id)))
            .orElseGet(() -> missingBaseImage(engine));
    listener.accept(baseImageFinding);
    listener.accept(
        builtImages.isEmpty()
            ? DoctorFinding.unknown(
                "node image", "not built", "the first " + MinosCommandName.get() + " run builds it")
            : DoctorFinding.ok("node image", String.join(", ", builtImages)));
    List<String> probeImages =
        builtImages.isEmpty() && baseImageId.isPresent() ? List.of(Images.BASE) : builtImages;
    DoctorFinding reachability = checkReachability(engine);
    listener.accept(reachability);
    if (probeImages.isEmpty()) {
      FaultSupportProbe.untestedFindings("not tested, because there is no image").forEach(listener);
      boolean canPullBaseImage = baseImageFinding.status() == DoctorFinding.Status.UNKNOWN;
      return canPullBaseImage;
    }
    List<DoctorFinding> faultFindings = FaultSupportProbe.probeFirstUsable(engine, probeImages);
    faultFindings.forEach(listener);
    return FaultSupportProbe.supportsPartitions(faultFindings)
        && reachability.status() == DoctorFinding.Status.OK;
  }

  private static DoctorFinding missingBaseImage(Engine engine) {
    return ImagePuller.whyCannotPull(engine, Images.BASE)
        .map(why ->
            DoctorFinding.missing(
                "base image",
                Images.BASE + " is missing and cannot be pulled: " + why,
                FIX_COMMAND))
        .orElseGet(() ->
            DoctorFinding.unknown(
                "base image",
                Images.BASE + " is missing",
                "the first " + MinosCommandName.get() + " run pulls it"));
  }

  private static DoctorFinding checkReachability(Engine engine) {
    String subject = "route to containers";
    try {
      return DoctorFinding.ok(
          subject, "clients reach containers " + ContainerReachability.of(engine));
    } catch (ClusterFailed e) {
      return DoctorFinding.missing(
          subject, String.valueOf(e.getMessage()), "run Minos on the Docker host");
    }
  }

  private static DoctorFinding checkBrowser() {
    return Stream.of("chromium", "chromium-browser", "google-chrome", "firefox")
        .flatMap(program -> LocalProgram.find(program).stream())
        .findFirst()
        .map(path -> DoctorFinding.ok("browser", path + ", to view report.html"))
        .orElseGet(() ->
            DoctorFinding.missing("browser", "none found", "only needed to view report.html"));
  }
}
