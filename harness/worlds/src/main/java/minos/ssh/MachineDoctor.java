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

/** Shows what machines lack, and marks them for tests. */
public final class MachineDoctor {
  /** What a run does to a machine; the user sees this before agreeing. */
  public static final String CHANGES =
      """
      On a marked machine, a run of Minos may, as root:
        copy the store to %s, run its 'install', and start, kill and pause its server
        drop and delay packets, by chains of iptables (MINOS-*) and queues of tc
        prove that by UDP and TCP to port 9 of the other machines, which firewalls must let pass
        stop the time synchronisation and set the clock, if the run has clock faults
      Programs that are not part of the test suffer, too. To take the mark back, delete %s.\
      """
          .formatted(Machine.HOME, MachineSurvey.MARKER);

  private static final Duration LIMIT = Duration.ofSeconds(15);

  private MachineDoctor() {}

  /**
   * @param obstacle why no server can run there, apart from the mark
   * @param lacks by kind of fault, why it is unavailable; empty if it is available
   */
  public record Report(
      String host,
      Optional<String> obstacle,
      boolean isMarked,
      Map<String, Optional<String>> lacks) {}

  /**
   * @param hosts see {@link minos.cluster.Deployment#hosts}
   * @param marks whether to mark those that are fit
   */
  public static List<Report> examine(List<String> hosts, boolean marks) {
    Path local = Folders.createTemporary("minos-ssh-");
    try {
      return ParallelTasks.each(
          hosts,
          RuntimeException.class,
          host -> examine(host, local.resolve(String.valueOf(hosts.indexOf(host))), marks));
    } finally {
      Folders.deleteTemporary(local);
    }
  }

  private static Report examine(String host, Path socket, boolean marks) {
    try (Machine machine = new Machine(host, socket)) {
      MachineSurvey survey = machine.logIn();
      RemoteHost.Addresses unused = machine.addresses();
      boolean isMarked =
          survey.isMarked()
              || (marks
                  && survey.obstacle().isEmpty()
                  && machine.asRoot("touch " + MachineSurvey.MARKER).run(LIMIT).succeeded());
      Map<String, Optional<String>> lacks = new LinkedHashMap<>();
      lacks.put("partitions", Optional.ofNullable(survey.lacks().get(Capability.PARTITION)));
      lacks.put("packet faults", Optional.ofNullable(survey.lacks().get(Capability.PACKETS_LOSS)));
      lacks.put("clock faults", Optional.ofNullable(survey.lacks().get(Capability.CLOCK_WALL)));
      return new Report(
          host, survey.obstacle(), isMarked, survey.obstacle().isEmpty() ? lacks : Map.of());
    } catch (FaultNotInjected e) {
      return new Report(host, Optional.ofNullable(e.getMessage()), false, Map.of());
    }
  }
}
