package minos.whole;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.docker.image.ToolsImage;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.local.UniqueNumber;

/** Containers with a real sshd, named m1, m2, ..., and an ssh on the PATH that knows only them. */
record TestMachines(Path folder, String prefix, int count) implements AutoCloseable {
  static final boolean HAS_IPV6 = Files.exists(Path.of("/proc/net/if_inet6"));

  private static final String IMAGE = "minos-test-machine";

  static TestMachines start(Path folder, int count) throws IOException, ClusterFailed {
    try (Engine engine = Engine.connect()) {
      ToolsImage.buildIfNeeded(engine, line -> {});
    }
    run("docker", "build", "-q", "-t", IMAGE, "src/test/programs/machine");
    run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder.resolve("key").toString());
    TestMachines machines = new TestMachines(folder, "minos-test-" + UniqueNumber.next(), count);
    // Fixed addresses, which a machine keeps when it is switched off, need a subnet that is named.
    run("docker", "network", "create", machines.prefix);
    String subnet =
        run(
            "docker",
            "network",
            "inspect",
            "-f",
            "{{(index .IPAM.Config 0).Subnet}}",
            machines.prefix);
    run("docker", "network", "rm", machines.prefix);
    run("docker", "network", "create", "--subnet", subnet, machines.prefix);
    StringBuilder config = new StringBuilder();
    for (int number = 1; number <= count; number++) {
      String address = subnet.replaceFirst("\\d+/.*", String.valueOf(10 + number));
      machines.switchOn("m" + number, address);
      config.append(
          "Host m%d\nHostName %s\nHost far%1$d\nHostName %2$s\nProxyJump m%d\n"
              .formatted(number, address, count));
    }
    Files.writeString(
        folder.resolve("config"),
        config
            + "Host *\nUser tester\nIdentityFile %1$s/key\nIdentitiesOnly yes\nStrictHostKeyChecking accept-new\nUserKnownHostsFile %1$s/known\n"
                .formatted(folder));
    Path ssh = Files.createDirectory(folder.resolve("bin")).resolve("ssh");
    Files.writeString(
        ssh,
        "#!/bin/sh\nexec %s -F %s/config \"$@\"\n"
            .formatted(LocalProgram.find("ssh").orElseThrow(), folder));
    assertTrue(ssh.toFile().setExecutable(true));
    return machines;
  }

  private void switchOn(String machine, String address) throws IOException {
    List<String> words =
        new ArrayList<>(List.of("docker", "run", "-d", "--init", "--name", container(machine)));
    words.addAll(
        List.of(
            "--network", prefix, "--ip", address, "--cap-add=NET_ADMIN", "--cap-add=SYS_PTRACE"));
    if (HAS_IPV6) {
      words.add("--sysctl=net.ipv6.conf.all.disable_ipv6=0");
    }
    words.addAll(
        List.of("-e", "KEY=" + Files.readString(folder.resolve("key.pub")).strip(), IMAGE));
    run(words.toArray(String[]::new));
  }

  /** Runs a program that must succeed; returns its output. */
  static String run(String... words) {
    CommandResult result = LocalProgram.of(words).run(Duration.ofMinutes(5));
    assertTrue(result.succeeded(), () -> List.of(words) + " " + result.failureMessage());
    return result.output().strip();
  }

  /** For Minos. If a test kills it, its temporary files are deleted with this folder. */
  Map<String, String> environment() {
    return Map.of(
        "PATH",
        folder.resolve("bin") + ":" + System.getenv("PATH"),
        "JDK_JAVA_OPTIONS",
        "-Djava.io.tmpdir=" + folder);
  }

  String container(String machine) {
    return prefix + "-" + machine;
  }

  String asRoot(String machine, String script) {
    return run("docker", "exec", container(machine), "sh", "-c", script);
  }

  /** Rules, queues, files and processes of runs, on all machines. */
  String leftovers() {
    return IntStream.rangeClosed(1, count)
        .parallel()
        .mapToObj(number ->
            asRoot(
                "m" + number,
                "{ iptables -S; iptables -t nat -S; ip6tables -S; } | grep MINOS; tc qdisc | grep"
                    + " htb; ls -d /var/lib/minos/run 2>/dev/null; ps -eo stat,comm | grep -Ev"
                    + " '^Z|STAT| (docker-init|sshd|sh|ps|grep)$'; true"))
        .collect(Collectors.joining());
  }

  @Override
  public void close() {
    IntStream.rangeClosed(1, count)
        .forEach(number -> run("docker", "rm", "-fv", container("m" + number)));
    run("docker", "network", "rm", prefix);
  }
}
