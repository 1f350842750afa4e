package minos.docker.setup;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import minos.cluster.ClusterFailed;
import minos.docker.Engine;
import minos.docker.image.OneShotContainer;
import minos.text.MinosCommandName;

/** Tests in a container which network and clock faults are available. */
final class FaultSupportProbe {
  private static final String IPTABLES_LABEL = "iptables in a container";
  private static final int COMMAND_NOT_FOUND_EXIT_CODE = 127;

  /**
   * A feature to test: its key in the script's output, its label for users, a command that uses it,
   * and advice if it is missing.
   */
  private record Feature(String key, String label, String command, String remedy) {}

  private static final List<Feature> FEATURES =
      List.of(
          new Feature(
              "iptables",
              IPTABLES_LABEL,
              "iptables -w -A INPUT -s 192.0.2.1 -j DROP",
              "needed for partitions: use a Linux kernel with netfilter"),
          new Feature(
              "statistic",
              "iptables statistic",
              "iptables -w -A INPUT -m statistic --mode random --probability 0.1 -j DROP",
              "needed for packet loss: load kernel module xt_statistic"),
          new Feature(
              "netem",
              "netem",
              "tc qdisc add dev lo root netem delay 1ms",
              "needed for delayed and reordered packets: load kernel module sch_netem"),
          new Feature(
              "tbf",
              "tbf",
              "tc qdisc replace dev lo root tbf rate 1mbit burst 32kbit latency 400ms",
              "needed for slow links: load kernel module sch_tbf"),
          new Feature(
              "faketime",
              "libfaketime",
              "ls /usr/lib/*/faketime/libfaketimeMT.so.1",
              "needed for clock faults: install libfaketime in the image"));

  private FaultSupportProbe() {}

  /**
   * Probes images in order until an image supports partitions. A user's image may fail because it
   * has no shell.
   *
   * @param images must not be empty
   * @return the findings for the last image probed
   */
  static List<DoctorFinding> probeFirstUsable(Engine engine, List<String> images) {
    List<DoctorFinding> findings = List.of();
    for (String image : images) {
      findings = probeImage(engine, image);
      if (supportsPartitions(findings)) {
        break;
      }
    }
    return findings;
  }

  static List<DoctorFinding> probeImage(Engine engine, String image) {
    try {
      return parse(OneShotContainer.run(engine, image, script()), image);
    } catch (ClusterFailed e) {
      return untestedFindings(String.valueOf(e.getMessage()));
    }
  }

  static List<DoctorFinding> untestedFindings(String why) {
    return FEATURES.stream()
        .map(feature -> DoctorFinding.unknown(feature.label(), why, /* remedy= */ ""))
        .toList();
  }

  /**
   * Whether partitions are available; every run in containers needs them, whereas other faults are
   * optional.
   */
  static boolean supportsPartitions(List<DoctorFinding> findings) {
    return findings.stream()
        .anyMatch(f -> f.subject().equals(IPTABLES_LABEL) && f.status() == DoctorFinding.Status.OK);
  }

  /** A script that runs each feature's command, and prints the lines that {@link #parse} reads. */
  static String script() {
    return FEATURES.stream()
        .map(feature ->
            """
            if out=$(%s 2>&1); then echo "%s ok"; else echo "%s $? ${out//$'\\n'/ }"; fi
            """
                .formatted(feature.command(), feature.key(), feature.key()))
        .collect(Collectors.joining());
  }

  /**
   * Parses the script's output: one line per feature, {@code KEY ok} or {@code KEY EXIT_CODE
   * MESSAGE}.
   */
  static List<DoctorFinding> parse(String output, String image) {
    Map<String, String> byKey =
        output
            .lines()
            .map(line -> line.split(" ", 2))
            .filter(parts -> parts.length == 2)
            .collect(
                Collectors.toMap(
                    parts -> parts[0], parts -> parts[1], (first, duplicate) -> first));
    return FEATURES.stream()
        .map(feature -> finding(feature, byKey.getOrDefault(feature.key(), ""), image))
        .toList();
  }

  private static DoctorFinding finding(Feature feature, String output, String image) {
    if (output.equals("ok")) {
      return DoctorFinding.ok(feature.label(), "works in " + image);
    }
    if (output.isEmpty()) {
      return DoctorFinding.unknown(
          feature.label(), "no output from a container of " + image, /* remedy= */ "");
    }
    boolean isCommandNotFound = output.startsWith(COMMAND_NOT_FOUND_EXIT_CODE + " ");
    // The test for libfaketime only looks for a file, so any failure means that the file is absent.
    if (isCommandNotFound || feature.key().equals("faketime")) {
      return DoctorFinding.unknown(
          feature.label(),
          "not in " + image,
          "the node image contains it; the first "
              + MinosCommandName.get()
              + " run builds that image");
    }
    String messageWithoutExitCode = output.replaceAll("^\\d+ ", "").strip();
    return DoctorFinding.missing(feature.label(), messageWithoutExitCode, feature.remedy());
  }
}
