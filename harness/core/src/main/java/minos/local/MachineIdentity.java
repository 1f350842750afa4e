package minos.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Identifies this machine among those sharing a Docker engine or Kubernetes cluster. Host names are
 * not enough: CI runners and cloned VMs have identical names and files.
 *
 * @param bootId changes on every boot
 * @param pidNamespace differs between containers
 * @param bootsFolder holds one marker file per boot in which this user ran Minos
 */
record MachineIdentity(String host, String bootId, String pidNamespace, Path bootsFolder) {
  private static final int BOOT_ID_DIGITS = 12;

  static final MachineIdentity CURRENT = detect();

  private static MachineIdentity detect() {
    Optional<String> bootId =
        read("/proc/sys/kernel/random/boot_id")
            .or(MachineIdentity::macOsBootId)
            .map(id -> id.replace("-", ""))
            .filter(id -> id.matches("\\p{XDigit}{32}"))
            .map(id -> id.substring(0, BOOT_ID_DIGITS));
    MachineIdentity identity =
        new MachineIdentity(
            read("/proc/sys/kernel/hostname").orElse("localhost"),
            // Without a boot id, use a random id, so that no other Minos process seems to run on
            // this machine.
            bootId.orElseGet(() -> String.valueOf(UniqueNumber.next())),
            readPidNamespace(),
            Folders.userCache(System.getenv()).resolve("boots"));
    if (bootId.isPresent()) {
      identity.recordBoot();
    }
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
    CommandResult sysctl =
        LocalProgram.of("/usr/sbin/sysctl", "-n", "kern.bootsessionuuid")
            .run(Duration.ofSeconds(5));
    return sysctl.succeeded() ? Optional.of(sysctl.output().strip()) : Optional.empty();
  }

  private static String readPidNamespace() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString().replaceAll("\\D", "");
    } catch (IOException e) {
      return "0";
    }
  }

  /** Combines host, boot and PID namespace. PIDs are comparable only if this name is equal. */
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
    String hostAndBoot = name.replaceFirst("_\\d+$", "");
    boolean isSameHost =
        hostAndBoot.startsWith(host + "_")
            && hostAndBoot.substring(host.length()).matches("_\\p{XDigit}+");
    boolean isCurrentBoot = hostAndBoot.equals(host + "_" + bootId);
    return isSameHost && !isCurrentBoot && Files.exists(bootsFolder.resolve(hostAndBoot));
  }
}
