package minos.ssh;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Capability;
import minos.cluster.FaultNotInjected;
import minos.host.ParallelTasks;
import minos.host.remote.RemoteHost;
import minos.local.Folders;

/** Checks machines for missing prerequisites, and marks them as test machines. */
public final class MachineDoctor {
  /** What a run does to a machine; the user sees this before agreeing. */
  public static final String CONSENT_TEXT =
      """
      On a marked machine, a run of Minos may, as root:
        copy the store to %s, run its 'install', and start, kill and pause its server
        drop and delay packets with iptables chains (MINOS-*) and tc qdiscs
        verify this by probing UDP and TCP port 9 of the other machines (firewalls must allow it)
        stop the time synchronisation and set the clock, if the run has clock faults
      Other programs on the machine are affected too. To unmark it, delete %s.\
      """
          .formatted(Machine.HOME, MachineSurvey.MARKER_FILE);

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(15);

  private MachineDoctor() {}

  /**
   * The result of examining one machine.
   *
   * @param whyUnusable why no server can run there, even if the machine were marked
   * @param unavailableReasons for each kind of fault, why it is unavailable; empty if it is
   *     available
   */
  public record Report(
      String host,
      Optional<String> whyUnusable,
      boolean isMarked,
      Map<String, Optional<String>> unavailableReasons) {}

  /**
   * Examines machines in parallel.
   *
   * @param hosts see {@link minos.cluster.Deployment#hosts}
   * @param shouldMark whether to mark the usable machines as test machines
   */
  public static List<Report> examine(List<String> hosts, boolean shouldMark) {
    Path socketFolder = Folders.createTemporary("minos-ssh-");
    try {
      return ParallelTasks.map(
          hosts,
          RuntimeException.class,
          host ->
              examine(host, socketFolder.resolve(String.valueOf(hosts.indexOf(host))), shouldMark));
    } finally {
      Folders.deleteTemporary(socketFolder);
    }
  }

  private static Report examine(String host, Path sshControlSocket, boolean shouldMark) {
    try (Machine machine = new Machine(host, sshControlSocket)) {
      MachineSurvey survey = machine.logIn();
      RemoteHost.Addresses unused = machine.addresses(); // throws if there is no usable address
      boolean isMarked = survey.isMarked();
      if (!isMarked && shouldMark && survey.unusableReason().isEmpty()) {
        isMarked =
            machine.asRoot("touch " + MachineSurvey.MARKER_FILE).run(COMMAND_TIMEOUT).succeeded();
      }
      Map<String, Optional<String>> unavailableReasons = new LinkedHashMap<>();
      Map<Capability, String> reasons = survey.unavailableFaults();
      unavailableReasons.put("partitions", Optional.ofNullable(reasons.get(Capability.PARTITION)));
      unavailableReasons.put(
          "packet faults", Optional.ofNullable(reasons.get(Capability.PACKETS_LOSS)));
      unavailableReasons.put(
          "clock faults", Optional.ofNullable(reasons.get(Capability.CLOCK_WALL)));
      return new Report(
          host,
          survey.unusableReason(),
          isMarked,
          survey.unusableReason().isEmpty() ? unavailableReasons : Map.of());
    } catch (FaultNotInjected e) { // thrown for any failure to log in or to query the machine
      return new Report(host, Optional.ofNullable(e.getMessage()), /* isMarked= */ false, Map.of());
    }
  }
}
