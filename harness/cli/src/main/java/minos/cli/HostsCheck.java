package minos.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import minos.ssh.MachineDoctor;
import minos.text.TextTable;

/**
 * {@code minos doctor --hosts}: shows what each machine supports. With the user's consent, marks
 * them as test machines; runs use only machines with that mark.
 */
record HostsCheck(Console console, TextTable table) {
  /** Examines the hosts, and returns whether a run can use all of them. */
  boolean run(List<String> hosts, boolean fix) throws IOException {
    List<MachineDoctor.Report> reports = MachineDoctor.examine(hosts, /* shouldMark= */ false);
    List<String> usableButUnmarked =
        reports.stream()
            .filter(it -> it.whyUnusable().isEmpty() && !it.isMarked())
            .map(MachineDoctor.Report::host)
            .toList();
    if (fix && !usableButUnmarked.isEmpty() && askForConfirmation(usableButUnmarked)) {
      reports = MachineDoctor.examine(hosts, /* shouldMark= */ true);
    }
    reports.forEach(this::print);
    return reports.stream().allMatch(it -> it.whyUnusable().isEmpty() && it.isMarked());
  }

  private boolean askForConfirmation(List<String> hosts) throws IOException {
    console.say(MachineDoctor.CONSENT_TEXT);
    console.say("Mark " + String.join(", ", hosts) + "? Type yes:");
    BufferedReader stdin =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    return "yes".equals(stdin.readLine());
  }

  private void print(MachineDoctor.Report report) {
    printRow(report.host(), "kills, pauses, files", report.whyUnusable());
    if (report.whyUnusable().isEmpty()) {
      printRow(
          report.host(),
          "mark of a test machine",
          report.isMarked() ? Optional.empty() : Optional.of("add --fix"));
    }
    report.unavailableReasons().forEach((faults, why) -> printRow(report.host(), faults, why));
  }

  private void printRow(String host, String feature, Optional<String> missingReason) {
    console.say(
        table.formatRow(
            missingReason.isEmpty() ? "ok" : "missing",
            host,
            feature + missingReason.map("  -> "::concat).orElse("")));
  }
}
