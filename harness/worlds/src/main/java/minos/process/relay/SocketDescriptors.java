package minos.process.relay;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds sockets among the file descriptors of processes, in Linux's /proc. Thread-safe.
 *
 * <p>Listing all descriptors takes milliseconds, and servers that are cut off may reconnect
 * hundreds of times a second. But a new socket gets the lowest free number, so it usually has the
 * descriptor of an earlier connection. Those descriptors are checked first.
 */
final class SocketDescriptors {

  private static final String SOCKET_PREFIX = "socket:[";
  private static final int RECENT_MAX = 48;

  private final Path procFolder;

  /** The descriptors at which sockets were found, the latest first. */
  private final List<Descriptor> recent = new ArrayList<>();

  /**
   * A file descriptor of a process.
   *
   * @param link such as /proc/42/fd/7, which points to {@code socket:[INODE]}
   */
  private record Descriptor(long pid, Path link) {

    Optional<String> socketInode() {
      try {
        String target = Files.readSymbolicLink(link).toString();
        return target.startsWith(SOCKET_PREFIX)
            ? Optional.of(target.substring(SOCKET_PREFIX.length(), target.length() - "]".length()))
            : Optional.empty();
      } catch (IOException e) {
        return Optional.empty(); // Closed meanwhile.
      }
    }
  }

  SocketDescriptors(Path procFolder) {
    this.procFolder = procFolder;
  }

  /** The inodes of all sockets that a process has open. */
  List<String> inodes(long pid) {
    return list(pid).stream().flatMap(descriptor -> descriptor.socketInode().stream()).toList();
  }

  /** Which of these processes has the socket open; empty if none has. */
  Optional<Long> findOwner(String inode, List<Long> pids) {
    Optional<Descriptor> found =
        find(inode, recentDescriptorsOf(pids)).or(() -> findAmongAll(inode, pids));
    found.ifPresent(this::remember);
    return found.map(Descriptor::pid);
  }

  private Optional<Descriptor> findAmongAll(String inode, List<Long> pids) {
    return pids.stream().flatMap(pid -> find(inode, list(pid)).stream()).findFirst();
  }

  private static Optional<Descriptor> find(String inode, List<Descriptor> descriptors) {
    return descriptors.stream()
        .filter(descriptor -> descriptor.socketInode().equals(Optional.of(inode)))
        .findFirst();
  }

  private synchronized List<Descriptor> recentDescriptorsOf(List<Long> pids) {
    return recent.stream().filter(descriptor -> pids.contains(descriptor.pid())).toList();
  }

  private synchronized void remember(Descriptor descriptor) {
    recent.remove(descriptor);
    recent.addFirst(descriptor);
    if (recent.size() > RECENT_MAX) {
      recent.removeLast();
    }
  }

  private List<Descriptor> list(long pid) {
    List<Descriptor> descriptors = new ArrayList<>();
    try (DirectoryStream<Path> links = Files.newDirectoryStream(procFolder.resolve(pid + "/fd"))) {
      links.forEach(link -> descriptors.add(new Descriptor(pid, link)));
      return List.copyOf(descriptors);
    } catch (IOException | DirectoryIteratorException e) {
      return List.of(); // The process has exited.
    }
  }
}
