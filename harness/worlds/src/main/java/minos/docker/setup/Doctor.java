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
    List<String> clear() throws ClusterFailed;
  }

  /**
   * Checks everything, and returns whether runs in containers are possible. Changes nothing except
   * for removing the leftovers of killed runs.
   */
  public boolean examine() {
    listener.accept(jdk());
    boolean containers = checkContainers();
    listener.accept(browser());
    return containers;
  }

  private static DoctorFinding jdk() {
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
      Optional<String> unmet = EngineRequirements.whyUnusable(engine);
      unmet.ifPresent(why ->
          listener.accept(
              DoctorFinding.missing(
                  "processes", why, "use cgroup v2, or a Docker engine that runs as root")));
      return checkImages(engine) && unmet.isEmpty();
    } catch (ClusterFailed e) {
      listener.accept(
          DoctorFinding.missing("Docker engine", String.valueOf(e.getMessage()), FIX_COMMAND));
      for (String what : List.of("leftovers", "base image", "node image", "route to containers")) {
        listener.accept(
            DoctorFinding.unknown(what, "not tested, because no Docker engine responds", ""));
      }
      FaultSupportProbe.untestedFindings("not tested, because no Docker engine responds")
          .forEach(listener);
      return false;
    }
  }

  private void checkLeftovers(Engine engine) throws ClusterFailed {
    listener.accept(removeLeftovers());
    for (String removal : LeftoverRemover.keptClusterRemovals(engine)) {
      listener.accept(
          DoctorFinding.ok("kept cluster", "kept as requested; to remove it: " + removal));
    }
  }

  private DoctorFinding removeLeftovers() {
    try {
      List<String> done = cleanup.clear();
      return DoctorFinding.ok("leftovers", done.isEmpty() ? "none" : String.join("; ", done));
    } catch (ClusterFailed e) {
      return DoctorFinding.missing(
          "leftovers", String.valueOf(e.getMessage()), "remove it manually");
    }
  }

  private boolean checkImages(Engine engine) {
    Optional<String> base = Images.id(engine, Images.BASE);
    List<String> built = Images.built(engine);
    DoctorFinding baseImage =
        base.map(id -> DoctorFinding.ok("base image", Images.BASE + " " + Images.shortId(id)))
            .orElseGet(() -> absentBase(engine));
    listener.accept(baseImage);
    listener.accept(
        built.isEmpty()
            ? DoctorFinding.unknown(
                "node image", "not built", "the first " + MinosCommandName.get() + " run builds it")
            : DoctorFinding.ok("node image", String.join(", ", built)));
    List<String> probed = built.isEmpty() ? base.map(id -> Images.BASE).stream().toList() : built;
    DoctorFinding reachability = reachability(engine);
    listener.accept(reachability);
    if (probed.isEmpty()) {
      FaultSupportProbe.untestedFindings("not tested, because there is no image").forEach(listener);
      return baseImage.status() == DoctorFinding.Status.UNKNOWN;
    }
    List<DoctorFinding> findings = FaultSupportProbe.ofFirstUsable(engine, probed);
    findings.forEach(listener);
    return FaultSupportProbe.supportsPartitions(findings)
        && reachability.status() == DoctorFinding.Status.OK;
  }

  private static DoctorFinding absentBase(Engine engine) {
    return ImagePuller.obstacle(engine, Images.BASE)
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

  private static DoctorFinding reachability(Engine engine) {
    String what = "route to containers";
    try {
      return DoctorFinding.ok(what, "clients reach containers " + ContainerReachability.of(engine));
    } catch (ClusterFailed e) {
      return DoctorFinding.missing(
          what, String.valueOf(e.getMessage()), "run Minos on the Docker host");
    }
  }

  private static DoctorFinding browser() {
    return Stream.of("chromium", "chromium-browser", "google-chrome", "firefox")
        .flatMap(program -> LocalProgram.find(program).stream())
        .findFirst()
        .map(found -> DoctorFinding.ok("browser", found + ", to view report.html"))
        .orElseGet(() ->
            DoctorFinding.missing("browser", "none found", "only needed to view report.html"));
  }
}
