package minos.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the files that processes write and the ports that they use, other than those that Minos
 * gave to their cluster. Reads Linux's /proc.
 *
 * @param ownFolder the real path of the cluster's folder
 */
public record OutsidePlaces(Path ownFolder) {
  private static final List<Path> TEMPORARY_FOLDERS =
      Stream.of(System.getProperty("java.io.tmpdir"), "/tmp", "/var/tmp", "/dev/shm")
          .map(Path::of)
          .toList();

  /** Devices, memory, and what runtimes keep for themselves. */
  private static final Pattern HOLDS_NO_DATA =
      Pattern.compile(
          "^/(proc/|sys/|dev/(?!shm/)|memfd:|\\[|SYSV)|/(hsperfdata_[^/]*|__pycache__)/|/\\.java_pid");

  private static final String SOCKET = "socket:[";

  /** The kinds of places. */
  public enum Kind {
    FILE,
    /** An entry of a folder such as /tmp, with all that is below it. */
    TEMPORARY_FILE,
    PORT,
    CONNECTION
  }

  /**
   * Something that another cluster could use, too.
   *
   * @param description follows "its servers"
   * @param address tells equal ports at different addresses apart
   */
  public record Place(Kind kind, String description, String address) {}

  /** The files that these processes have open for writing. Quick. */
  public List<Place> openFiles(List<Long> pids) {
    return pids.stream()
        .flatMap(pid -> descriptors(pid).stream())
        // Minos reads nothing back from the output of a server, wherever that goes.
        .filter(link -> !Set.of("1", "2").contains(link.getFileName().toString()))
        .flatMap(link -> writtenFile(link).stream())
        .toList();
  }

  private Optional<Place> writtenFile(Path link) {
    String target = target(link);
    // Between two looks, a file that was only read may pass its descriptor on to a socket.
    return file(target).filter(any -> isWritable(link) && target.equals(target(link)));
  }

  /** The sockets and the mapped files of these processes. Takes milliseconds. */
  public List<Place> socketsAndMappings(List<Long> pids) {
    List<Place> places = new ArrayList<>();
    Set<String> inodes = new HashSet<>();
    for (long pid : pids) {
      descriptors(pid).stream()
          .map(OutsidePlaces::target)
          .filter(it -> it.startsWith(SOCKET))
          .forEach(it -> inodes.add(it.substring(SOCKET.length(), it.length() - 1)));
      // address, permissions, offset, device, inode, path
      rows(pid + "/maps", 6)
          .filter(row -> row.length == 6 && row[1].matches(".w.s"))
          .forEach(row -> file(row[5]).ifPresent(places::add));
    }
    // number, local address, remote address, ..., inode in the tenth column
    Stream.of("tcp", "tcp6", "udp", "udp6")
        .flatMap(table -> rows("net/" + table, 11))
        .filter(row -> row.length > 9 && inodes.contains(row[9]))
        .forEach(row -> port(row[1], row[2]).ifPresent(places::add));
    // ..., inode in the seventh column, path
    rows("net/unix", 8)
        .filter(row -> row.length == 8 && inodes.contains(row[6]))
        .forEach(row -> unixSocket(row[7]).ifPresent(places::add));
    return places;
  }

  private Optional<Place> file(String target) {
    // It may be the other cluster that has removed the file.
    String name = target.replace(" (deleted)", "");
    if (!name.startsWith("/")
        || name.startsWith(ownFolder + "/")
        || HOLDS_NO_DATA.matcher(name).find()) {
      return Optional.empty();
    }
    for (Path temporary : TEMPORARY_FOLDERS) {
      if (name.startsWith(temporary + "/")) {
        int end = name.indexOf('/', temporary.toString().length() + 1);
        String entry = end < 0 ? name : name.substring(0, end);
        return Optional.of(
            new Place(Kind.TEMPORARY_FILE, (end < 0 ? "write to " : "write below ") + entry, ""));
      }
    }
    return Optional.of(new Place(Kind.FILE, "write to " + name, ""));
  }

  private Optional<Place> unixSocket(String name) {
    return name.startsWith("/")
        ? file(name)
        : Optional.of(new Place(Kind.PORT, "listen at " + name, ""));
  }

  /** Takes both ends of a socket, as in {@code 0100007F:1F90}. */
  private static Optional<Place> port(String local, String remote) {
    boolean listens = number(remote) == 0;
    String end = listens ? local : remote;
    // The other end of an accepted connection has a random port.
    if (FreePorts.wasGivenOut(number(local)) || FreePorts.wasGivenOut(number(end))) {
      return Optional.empty();
    }
    return Optional.of(
        listens
            ? new Place(Kind.PORT, "listen on port " + number(end), end)
            : new Place(Kind.CONNECTION, "connect to port " + number(end), end));
  }

  private static int number(String end) {
    return Integer.parseInt(end.substring(end.indexOf(':') + 1), 16);
  }

  private static List<Path> descriptors(long pid) {
    try (Stream<Path> links = Files.list(ProcFolder.PATH.resolve(pid + "/fd"))) {
      return links.toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of(); // The process has ended.
    }
  }

  private static String target(Path link) {
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (IOException e) {
      return ""; // Closed meanwhile.
    }
  }

  /** The link has the permissions with which the file was opened. */
  private static boolean isWritable(Path link) {
    try {
      return Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
          .contains(PosixFilePermission.OWNER_WRITE);
    } catch (IOException e) {
      return false; // Closed meanwhile.
    }
  }

  private static Stream<String[]> rows(String table, int columns) {
    try {
      return Files.readAllLines(ProcFolder.PATH.resolve(table), StandardCharsets.ISO_8859_1)
          .stream()
          .map(line -> line.strip().split(" +", columns));
    } catch (IOException e) {
      return Stream.empty(); // The process has ended, or the kernel lacks this protocol.
    }
  }
}
