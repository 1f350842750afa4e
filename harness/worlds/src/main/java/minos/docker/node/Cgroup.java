package minos.docker.node;

import com.github.dockerjava.api.command.UpdateContainerCmd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import minos.cluster.Evidence;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Resources;
import minos.docker.Engine;

/** Limits the CPU and memory of a container, and reads the limits back from its cgroup. */
public record Cgroup(Engine engine, ContainerNode node) implements Resources {
  private static final long PERIOD_MICROS = 100_000;
  private static final long NO_LIMIT = -1;
  private static final int PAGE_BYTES = 4096;

  /**
   * The files that hold one cgroup value.
   *
   * @param v1File the file in cgroup v1
   * @param v2File the file in cgroup v2; its first field is the value
   */
  private record CgroupFile(String v1File, String v2File) {}

  private static final String CGROUP_FOLDER = "sys/fs/cgroup/";
  private static final CgroupFile CPU_QUOTA = new CgroupFile("cpu/cpu.cfs_quota_us", "cpu.max");
  private static final CgroupFile MEMORY_LIMIT =
      new CgroupFile("memory/memory.limit_in_bytes", "memory.max");
  private static final CgroupFile MEMORY_USAGE =
      new CgroupFile("memory/memory.usage_in_bytes", "memory.current");

  /** In cgroup v1, a value above this threshold means unlimited. */
  private static final long UNLIMITED_THRESHOLD = 1L << 60;

  /**
   * The largest page-aligned limit, used for "unlimited". The engine rejects -1 for memory and
   * ignores -1 for swap.
   */
  private static final long UNLIMITED_BYTES = Long.MAX_VALUE - (PAGE_BYTES - 1);

  /**
   * Why an engine cannot change the limits of running containers; empty if it can. Tries to update
   * a container that does not exist: only an engine that supports the request answers "no such
   * container".
   */
  public static Optional<String> whyUnsupported(Engine engine) {
    try {
      engine.client().updateContainerCmd("minos-none").withCpuPeriod(PERIOD_MICROS).exec();
      return Optional.empty();
    } catch (RuntimeException e) {
      return whyUnsupported(Engine.reason(e));
    }
  }

  /** Interprets the error that the engine returned for that trial update. */
  public static Optional<String> whyUnsupported(String engineError) {
    return engineError.toLowerCase(Locale.ROOT).contains("no such container")
        ? Optional.empty()
        : Optional.of(
            "the engine cannot change the limits of running containers (" + engineError + ")");
  }

  @Override
  public Evidence limitCpu(double share) throws FaultNotInjected {
    long quota = share >= 1 ? NO_LIMIT : (long) (share * PERIOD_MICROS);
    update("cpu", update -> update.withCpuPeriod(PERIOD_MICROS).withCpuQuota(quota));
    if (quota == NO_LIMIT && isDown()) {
      return evidenceWhileDown();
    }
    String actual = readValue(CPU_QUOTA);
    if (parseLimit(actual) != quota) {
      throw new FaultNotInjected(
          node.name() + ": its cgroup has cpu quota " + actual + ", not " + quota);
    }
    return Evidence.of(
        node.name()
            + ": its cgroup allows "
            + (quota == NO_LIMIT ? "all its processors" : quota + " us of every " + PERIOD_MICROS));
  }

  @Override
  public boolean limitsMemory() {
    return true;
  }

  @Override
  public Evidence limitMemory(long bytesAboveUsage) throws FaultNotInjected {
    long limit =
        bytesAboveUsage < 0 ? NO_LIMIT : parseLimit(readValue(MEMORY_USAGE)) + bytesAboveUsage;
    long engineLimit = limit == NO_LIMIT ? UNLIMITED_BYTES : limit;
    update("memory", update -> update.withMemory(engineLimit).withMemorySwap(engineLimit));
    if (limit == NO_LIMIT && isDown()) {
      return evidenceWhileDown();
    }
    String actual = readValue(MEMORY_LIMIT);
    // The kernel rounds the limit to whole pages.
    if (Math.abs(parseLimit(actual) - limit) > PAGE_BYTES) {
      throw new FaultNotInjected(
          node.name() + ": its cgroup has memory limit " + actual + ", not " + limit);
    }
    return Evidence.of(
        node.name()
            + ": its cgroup allows "
            + (limit == NO_LIMIT ? "all the memory" : limit + " bytes"));
  }

  private boolean isDown() throws FaultNotInjected {
    return node.state() == Node.State.GONE;
  }

  /** Returns evidence without reading the cgroup, which does not exist while the node is down. */
  private Evidence evidenceWhileDown() {
    return Evidence.of(node.name() + " is down, and will start without a limit");
  }

  private static long parseLimit(String text) {
    if (text.equals("max")) {
      return NO_LIMIT;
    }
    long number = Long.parseLong(text);
    return number > UNLIMITED_THRESHOLD ? NO_LIMIT : number;
  }

  private String readValue(CgroupFile file) throws FaultNotInjected {
    // If Minos's shell runs in a sidecar container, it sees that cgroup, not the server's.
    boolean hasSidecar = node.host().outlivesServer();
    String text = hasSidecar ? readFromHost(file) : readByShell(file);
    boolean isErrorMessage = !text.matches("max|-?[0-9]{1,19}");
    if (isErrorMessage) {
      throw new FaultNotInjected(node.name() + ": cannot read its cgroup: " + text);
    }
    return text;
  }

  /** Tries the file of cgroup v1, then that of v2. */
  private String readByShell(CgroupFile file) throws FaultNotInjected {
    // cat /sys/fs/cgroup/V1_FILE 2>/dev/null || cut -d' ' -f1 /sys/fs/cgroup/V2_FILE
    String script =
        "cat /%1$s%2$s 2>/dev/null || cut -d' ' -f1 /%1$s%3$s"
            .formatted(CGROUP_FOLDER, file.v1File, file.v2File);
    return node.host().run(script).output().strip();
  }

  /**
   * Reads a value through /proc/PID/root, which needs root on the Docker host. If that fails,
   * returns an error message instead.
   */
  private String readFromHost(CgroupFile file) throws FaultNotInjected {
    Path root = node.rootFolder();
    for (String name : List.of(file.v1File, file.v2File)) {
      try {
        return Files.readString(root.resolve(CGROUP_FOLDER + name)).strip().split(" ", 2)[0];
      } catch (NoSuchFileException e) {
        // Try the file of the other cgroup version.
      } catch (IOException e) {
        return "only root on the Docker host can (" + e + ")";
      }
    }
    return "no file " + file.v2File;
  }

  private void update(String resource, UnaryOperator<UpdateContainerCmd> change)
      throws FaultNotInjected {
    try {
      change.apply(engine.client().updateContainerCmd(node.id())).exec();
    } catch (RuntimeException e) {
      throw new FaultNotInjected(node.name() + ": " + resource + ": " + Engine.reason(e), e);
    }
  }
}
