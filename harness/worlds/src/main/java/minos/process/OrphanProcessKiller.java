package minos.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.local.ProcFolder;

/**
 * Finds and kills programs that a killed Minos left running, identified by an environment variable.
 * Works on Linux only.
 */
public final class OrphanProcessKiller {
  private static final String OWNER_VARIABLE = "MINOS_OWNER";

  private OrphanProcessKiller() {}

  /** Environment variables for every program that Minos starts. */
  public static Map<String, String> markerVariables() {
    return Map.of(OWNER_VARIABLE, String.valueOf(ProcessHandle.current().pid()));
  }

  /** Kills the orphaned programs, and returns a message for each. */
  public static List<String> killOrphans() {
    List<String> messages = new ArrayList<>();
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(ProcFolder.PATH, "[0-9]*")) {
      for (Path process : processes) {
        long pid = Long.parseLong(process.getFileName().toString());
        Optional<Long> ownerPid = ownerPid(process);
        if (ownerPid.isPresent() && ProcessHandle.of(ownerPid.get()).isEmpty()) {
          boolean wasKilled =
              ProcessHandle.of(pid).map(ProcessHandle::destroyForcibly).orElse(false);
          if (wasKilled) {
            messages.add("killed program " + pid + ", left by Minos process " + ownerPid.get());
          }
        }
      }
    } catch (IOException e) {
      return messages; // No /proc here.
    }
    return messages;
  }

  private static Optional<Long> ownerPid(Path process) {
    try {
      if (!Files.isSameFile(process.resolve("ns/pid"), Path.of("/proc/self/ns/pid"))) {
        return Optional.empty(); // In a container, the owner's PID refers to another process.
      }
      String environ = Files.readString(process.resolve("environ"), StandardCharsets.ISO_8859_1);
      String prefix = OWNER_VARIABLE + "=";
      return Stream.of(environ.split("\0", -1))
          .filter(variable -> variable.startsWith(prefix))
          .findFirst()
          .map(variable -> Long.parseLong(variable.substring(prefix.length())));
    } catch (IOException | NumberFormatException e) {
      return Optional.empty(); // It belongs to another user, or has ended meanwhile.
    }
  }
}
