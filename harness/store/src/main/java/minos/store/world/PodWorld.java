package minos.store.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import minos.cluster.BrokenOff;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.SystemUnderTest.Setup;
import minos.cluster.World;
import minos.docker.ContainerSettings;
import minos.docker.ContainerSpec.NodeSpec;
import minos.host.ServerFile;
import minos.host.cluster.FileGlob;
import minos.host.cluster.ServerLocation;
import minos.host.remote.ServerLaunch;
import minos.kubernetes.Kubectl;
import minos.kubernetes.PodSpec;
import minos.kubernetes.Pods;
import minos.kubernetes.TemporaryNamespace;
import minos.store.description.Attachment;
import minos.store.description.ClusterPlaceholders;
import minos.store.description.RoleDescription;
import minos.store.description.StoreDescription;
import minos.store.description.StoreVersion;
import minos.time.Time;

/**
 * Runs a store's container images as Kubernetes pods. Can also inject faults into existing pods, if
 * the description attaches to them.
 */
public final class PodWorld implements StoreWorld {

  private static final int MOUNTED_FILES_MAX = 50;

  @Override
  public World world() {
    return World.KUBERNETES;
  }

  @Override
  public boolean canRun(StoreDescription store) {
    return store.attachment().orElse(null) instanceof Attachment.SelectedPods
        || StoreWorld.super.canRun(store);
  }

  @Override
  public Optional<String> unavailableReason() {
    return Kubectl.unavailableReason();
  }

  @Override
  public boolean canRunInParallel(StoreDescription store) {
    return store.attachment().isEmpty();
  }

  @Override
  public Map<Capability, String> unavailableFaults(Optional<StoreDescription> store) {
    boolean usesExistingPods = store.flatMap(StoreDescription::attachment).isPresent();
    return Pods.unavailableFaults(usesExistingPods);
  }

  @Override
  public List<String> removeLeftovers(List<BrokenOff> abandonedRuns) {
    return TemporaryNamespace.removeLeftovers();
  }

  @Override
  public PreparedServers prepare(StoreDescription store, Setup setup, Time time)
      throws ClusterFailed {
    if (store.attachment().isPresent()) {
      return attach(store, setup, time);
    }
    StoreDescription effectiveStore = store.withImage(setup.deployment().image());
    ServerContainerSpecs specs =
        new ServerContainerSpecs(
            effectiveStore, setup, VersionImages.ensureIfPossible(effectiveStore, setup));
    Map<String, StoreVersion> upgradedVersionByNode = new ConcurrentHashMap<>();
    Pods.Launcher launcher =
        (node, addresses) ->
            serverLaunch(
                specs.container(
                    node,
                    upgradedVersionByNode.getOrDefault(
                        node, effectiveStore.roleOf(node).initialVersion(node)),
                    addresses));
    List<PodSpec> podSpecs = new ArrayList<>();
    for (String node : setup.nodes()) {
      StoreVersion initialVersion = effectiveStore.roleOf(node).initialVersion(node);
      podSpecs.add(podSpec(specs.container(node, initialVersion, /* addresses= */ Map.of())));
    }
    Pods pods = Pods.create(podSpecs, launcher, time, setup.progress());
    if (effectiveStore.roles().stream().anyMatch(PodWorld::versionsDifferInImage)) {
      pods.markUnavailable("Minos cannot give a pod another image", Capability.UPGRADE);
    }
    List<ServerLocation> internalLocations = specs.locations(pods.addresses());
    Upgrade upgrade =
        (node, version) -> {
          upgradedVersionByNode.put(node, version);
          pods.node(node).setLaunch(launcher.launch(node, pods.addresses()));
        };
    try {
      return new PreparedServers(
          pods,
          new ClusterPlaceholders(
              effectiveStore, internalLocations, pods.toClientLocations(internalLocations)),
          upgrade);
    } catch (ClusterFailed | RuntimeException e) {
      pods.close();
      throw e;
    }
  }

  private static boolean versionsDifferInImage(RoleDescription role) {
    return role.versions().all().stream().map(StoreVersion::image).distinct().count() > 1;
  }

  private static PodSpec podSpec(NodeSpec container) throws ClusterFailed {
    ContainerSettings settings = container.settings();
    boolean isUserUnsetOrNumeric = settings.user().matches("|\\d{1,9}(:\\d{1,9})?");
    if (!isUserUnsetOrNumeric) {
      throw new ClusterFailed(
          "%s: Kubernetes knows users only by number; replace '%s' by its id"
              .formatted(container.name(), settings.user()));
    }
    return new PodSpec(
        container.name(),
        settings.image(),
        container.ports(),
        container.dataPaths(),
        settings.hostNames(),
        settings.user(),
        settings.workingFolder());
  }

  private static ServerLaunch serverLaunch(NodeSpec spec) throws FaultNotInjected {
    List<ServerFile> files = new ArrayList<>();
    Map<String, String> readOnlyMounts = spec.settings().readOnly();
    for (Map.Entry<String, String> mount : readOnlyMounts.entrySet()) {
      files.addAll(
          mountedFiles(
              /* source= */ Path.of(mount.getValue()), /* target= */ Path.of(mount.getKey())));
    }
    files.addAll(spec.settings().copiedFiles());
    return new ServerLaunch(
        /* prelude= */ "",
        spec.command(),
        spec.environment(),
        files,
        Path.of(spec.dataPath()),
        spec.files().stream().map(FileGlob::new).toList(),
        spec.layout());
  }

  /** The files that a compose file mounts from this machine; a pod gets copies. */
  private static List<ServerFile> mountedFiles(Path source, Path target) throws FaultNotInjected {
    try (Stream<Path> all = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
      List<Path> files = all.filter(Files::isRegularFile).limit(MOUNTED_FILES_MAX + 1).toList();
      if (files.size() > MOUNTED_FILES_MAX) {
        throw new IOException("it has more than " + MOUNTED_FILES_MAX + " files");
      }
      return ServerFile.copies(files, source, target);
    } catch (IOException | UncheckedIOException e) {
      throw new FaultNotInjected(
          "cannot copy %s into a pod: %s; put it into the image".formatted(source, e.getMessage()),
          e);
    }
  }

  static Pods.Selection selection(RoleDescription role, Set<Capability> faults) {
    Attachment.SelectedPods selected =
        (Attachment.SelectedPods) role.startup().attached().orElseThrow();
    return new Pods.Selection(
        selected.namespace(),
        selected.selector(),
        role.nodes(),
        node -> List.copyOf(role.portNumbers(node, /* firstPort= */ 0).values()),
        role.nodeRole().isFaultTarget() ? faults : Set.of());
  }

  private static PreparedServers attach(StoreDescription store, Setup setup, Time time)
      throws ClusterFailed {
    List<Pods.Selection> selections =
        store.roles().stream().map(role -> selection(role, setup.needs())).toList();
    Pods pods = Pods.attach(selections, time, setup.progress());
    try {
      List<ServerLocation> internalLocations = new ArrayList<>();
      for (String node : setup.nodes()) {
        RoleDescription role = store.roleOf(node);
        String address = pods.node(node).host().address();
        Map<String, Integer> ports = role.portNumbers(node, /* firstPort= */ 0);
        internalLocations.add(role.location(node, address, /* data= */ Path.of("/"), ports));
      }
      pods.attachProcesses(internalLocations);
      return new PreparedServers(
          pods,
          new ClusterPlaceholders(
              store, internalLocations, pods.toClientLocations(internalLocations)),
          Upgrade.NONE);
    } catch (ClusterFailed | RuntimeException e) {
      pods.close();
      throw e;
    }
  }
}
