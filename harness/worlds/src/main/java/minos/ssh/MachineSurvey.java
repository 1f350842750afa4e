package minos.ssh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import minos.cluster.Capability;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteHost;
import minos.host.remote.RemoteServers;
import minos.local.CommandResult;

/**
 * The programs, permissions and identity of a machine, collected without changing it.
 *
 * @param facts the values that {@link #SCRIPT} prints, by name
 */
record MachineSurvey(Map<String, String> facts) {
  /** If this file exists, Minos may inject faults into the machine. */
  static final String MARKER_FILE = "/etc/minos-test-machine";

  private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(15);
  // The fields of $SSH_CONNECTION, as in "10.0.0.9 51234 10.0.0.1 22".
  private static final int CONNECTION_FIELDS = 4;
  private static final int CLIENT_ADDRESS = 0;
  private static final int SERVER_ADDRESS = 2;
  private static final int SERVER_PORT = 3;

  private static final List<String> REQUIRED_PROGRAMS =
      List.of("flock", "setsid", "setpriv", "timeout", "tar", "gzip", "find", "base64", "chroot");

  /**
   * Written for sh, since the machine may lack bash. The boot id includes PID 1's start time, so
   * that container restarts count as boots. Only bash 5 and later have EPOCHREALTIME.
   */
  private static final String SCRIPT =
      """
      PATH=$PATH:/usr/sbin:/sbin
      echo "user=$(id -u):$(id -g)"
      echo "connection=$SSH_CONNECTION"
      echo "bash=$(bash -c 'echo ${EPOCHREALTIME:+5}' 2>/dev/null)"
      echo "kernel=$(cat /proc/sys/kernel/random/boot_id)"
      echo "boot=$(cat /proc/sys/kernel/random/boot_id) $(cut -d' ' -f22 /proc/1/stat)"
      [ -e %s ] && echo marked=yes
      { [ -e /.dockerenv ] || [ -e /run/.containerenv ] || systemd-detect-virt -qc 2>/dev/null; } && echo container=yes
      [ "$(id -u)" = 0 ] || sudo='sudo -n'
      $sudo bash -c true 2>/dev/null && echo root=yes
      $sudo bash -c "PATH=$PATH; iptables -w -S" >/dev/null 2>&1 && echo iptables=yes
      for program in %s ip tc perl; do command -v $program >/dev/null && echo $program=yes; done
      true
      """
          .formatted(MARKER_FILE, String.join(" ", REQUIRED_PROGRAMS));

  static MachineSurvey collect(SshConnection connection) throws FaultNotInjected {
    CommandResult result = connection.command(List.of("sh", "-s")).run(SURVEY_TIMEOUT, SCRIPT);
    if (!result.succeeded()) {
      throw new FaultNotInjected("its shell " + result.failureMessage());
    }
    return parse(result.output());
  }

  static MachineSurvey parse(String output) {
    return new MachineSurvey(
        output
            .lines()
            .map(line -> line.split("=", 2))
            .filter(pair -> pair.length == 2)
            .collect(
                Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, second) -> second)));
  }

  private String fact(String name) {
    return facts.getOrDefault(name, "");
  }

  private boolean has(String name) {
    return !fact(name).isEmpty();
  }

  /** The ids of the user and the group: {@code 1000:1000}. */
  String uidAndGid() {
    return fact("user");
  }

  boolean isRoot() {
    return uidAndGid().startsWith("0:");
  }

  boolean isMarked() {
    return has("marked");
  }

  /** Changes whenever the machine boots. */
  String bootId() {
    return fact("boot");
  }

  /**
   * Returns the addresses of the machine and of Minos.
   *
   * @param address the address that other nodes use; empty for the address of the SSH connection
   */
  RemoteHost.Addresses addresses(String address) throws FaultNotInjected {
    String[] fields = fact("connection").split(" ", -1);
    if (fields.length != CONNECTION_FIELDS
        || (address.isEmpty() && isIpv6(fields[SERVER_ADDRESS]))) {
      throw new FaultNotInjected(
          "Minos does not know its IPv4 address; give it as in --hosts db1=10.0.0.1");
    }
    return new RemoteHost.Addresses(
        address.isEmpty() ? fields[SERVER_ADDRESS] : address,
        fields[CLIENT_ADDRESS],
        OptionalInt.of(Integer.parseInt(fields[SERVER_PORT])));
  }

  private static boolean isIpv6(String address) {
    return address.contains(":");
  }

  /** Why no server can run on the machine; empty if one can. Ignores the marker file. */
  Optional<String> unusableReason() {
    if (!has("bash")) {
      return Optional.of("it has no bash 5; install it");
    }
    if (!has("root")) {
      return Optional.of(
          "sudo does not work without a password; allow that in /etc/sudoers.d, or log in as root");
    }
    return REQUIRED_PROGRAMS.stream()
        .filter(program -> !has(program))
        .findFirst()
        .map(program ->
            "it has no " + program + "; install coreutils, findutils, gzip, tar and util-linux");
  }

  /** The faults that are unavailable on this machine, with the reasons. */
  Map<Capability, String> unavailableFaults() {
    Map<Capability, String> unavailableFaults = new EnumMap<>(Capability.class);
    if (!has("iptables")) {
      RemoteServers.NETWORK_FAULTS.forEach(
          it -> unavailableFaults.put(it, "iptables does not work"));
    }
    if (!has("tc") || !has("ip")) {
      RemoteServers.PACKET_FAULTS.forEach(
          it -> unavailableFaults.putIfAbsent(it, "it has no tc; install iproute2"));
    }
    if (!has("perl")) {
      RemoteServers.PACKET_FAULTS.forEach(
          it -> unavailableFaults.putIfAbsent(it, "it has no perl"));
    }
    if (has("container") || sharesKernelWithMinos()) {
      unavailableFaults.put(
          Capability.CLOCK_WALL,
          "it is a container, or the machine that runs Minos, so its clock is not its own");
    }
    return unavailableFaults;
  }

  private boolean sharesKernelWithMinos() {
    return fact("kernel").equals(localBootId());
  }

  private static String localBootId() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    } catch (IOException e) {
      return "not Linux"; // equals no boot id
    }
  }
}
