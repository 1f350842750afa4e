package minos.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Tells this machine from others that share a Docker engine or a Kubernetes cluster with it. Host
 * names do not: CI runners and clones of a virtual machine have equal ones, and equal files.
 *
 * @param boot changes whenever the machine boots
 * @param processes the namespace of its process ids, in which containers differ
 * @param boots a folder with a file for each boot in which this user has run Minos
 */
record MachineIdentity(String host, String boot, String processes, Path boots) {
  private static final int BOOT_DIGITS = 12;

  static final MachineIdentity CURRENT = detect();

  private static MachineIdentity detect() {
    Optional<String> boot =
        read("/proc/sys/kernel/random/boot_id")
            .or(MachineIdentity::bootOfMacOs)
            .map(id -> id.replace("-", ""))
            .filter(id -> id.matches("\\p{XDigit}{32}"))
            .map(id -> id.substring(0, BOOT_DIGITS));
    MachineIdentity identity =
        new MachineIdentity(
            read("/proc/sys/kernel/hostname").orElse("localhost"),
            // If it is unknown, no other process is ever taken for one of this machine.
            boot.orElseGet(() -> String.valueOf(UniqueNumber.next())),
            processNamespace(),
            Folders.userCache(System.getenv()).resolve("boots"));
    boot.ifPresent(any -> identity.remember());
    return identity;
  }

  private static Optional<String> read(String file) {
    try {
      return Optional.of(Files.readString(Path.of(file)).strip());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> bootOfMacOs() {
    return Optional.of(
            LocalProgram.of("/usr/sbin/sysctl", "-n", "kern.bootsessionuuid")
                .run(Duration.ofSeconds(5)))
        .filter(CommandResult::succeeded)
        .map(result -> result.output().strip());
  }

  private static String processNamespace() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString().replaceAll("\\D", "");
    } catch (IOException e) {
      return "0";
    }
  }

  /** Equal for two processes only if each can see whether the other one lives. */
  String name() {
    return String.join("_", host, boot, processes);
  }

  /** Notes this boot for {@link #hasRebootedSince}. */
  void remember() {
    try {
      Files.write(Files.createDirectories(boots).resolve(host + "_" + boot), new byte[0]);
    } catch (IOException e) {
      // What a run leaves behind in this boot is then not removed after the next one.
    }
  }

  /** Whether a {@link #name} is that of this machine in an earlier boot. */
  boolean hasRebootedSince(String name) {
    String earlier = name.replaceFirst("_\\d+$", "");
    return earlier.startsWith(host + "_")
        && earlier.substring(host.length()).matches("_\\p{XDigit}+")
        && !earlier.equals(host + "_" + boot)
        && Files.exists(boots.resolve(earlier));
  }
}
