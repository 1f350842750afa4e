package minos.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Distinguishes this machine from others that share a Docker engine or a Kubernetes cluster with
 * it. Host names are not enough: CI runners and cloned virtual machines have the same host names
 * and the same files.
 *
 * @param bootId an id that changes whenever the machine boots
 * @param pidNamespace the PID namespace, which differs between containers
 * @param bootsFolder a folder with a file for each boot in which this user has run Minos
 */
record MachineIdentity(String host, String bootId, String pidNamespace, Path bootsFolder) {
  private static final int BOOT_DIGITS = 12;

  static final MachineIdentity CURRENT = detect();

  private static MachineIdentity detect() {
    Optional<String> bootId =
        read("/proc/sys/kernel/random/boot_id")
            .or(MachineIdentity::macOsBootId)
            .map(id -> id.replace("-", ""))
            .filter(id -> id.matches("\\p{XDigit}{32}"))
            .map(id -> id.substring(0, BOOT_DIGITS));
    MachineIdentity identity =
        new MachineIdentity(
            read("/proc/sys/kernel/hostname").orElse("localhost"),
            // Without a boot id, use a random id, so that no other process counts as local.
            bootId.orElseGet(() -> String.valueOf(UniqueNumber.next())),
            readPidNamespace(),
            Folders.userCache(System.getenv()).resolve("boots"));
    bootId.ifPresent(any -> identity.recordBoot());
    return identity;
  }

  private static Optional<String> read(String file) {
    try {
      return Optional.of(Files.readString(Path.of(file)).strip());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> macOsBootId() {
    return Optional.of(
            LocalProgram.of("/usr/sbin/sysctl", "-n", "kern.bootsessionuuid")
                .run(Duration.ofSeconds(5)))
        .filter(CommandResult::succeeded)
        .map(result -> result.output().strip());
  }

  private static String readPidNamespace() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString().replaceAll("\\D", "");
    } catch (IOException e) {
      return "0";
    }
  }

  /**
   * Identifies the host, boot and PID namespace. Processes with the same name see each other's
   * PIDs.
   */
  String name() {
    return String.join("_", host, bootId, pidNamespace);
  }

  /** Notes this boot for {@link #hasRebootedSince}. */
  void recordBoot() {
    try {
      Files.write(Files.createDirectories(bootsFolder).resolve(host + "_" + bootId), new byte[0]);
    } catch (IOException e) {
      // Best effort: leftovers from this boot will not be cleaned up after a reboot.
    }
  }

  /** Whether a {@link #name} denotes this machine in an earlier boot. */
  boolean hasRebootedSince(String name) {
    String earlier = name.replaceFirst("_\\d+$", "");
    return earlier.startsWith(host + "_")
        && earlier.substring(host.length()).matches("_\\p{XDigit}+")
        && !earlier.equals(host + "_" + bootId)
        && Files.exists(bootsFolder.resolve(earlier));
  }
}
