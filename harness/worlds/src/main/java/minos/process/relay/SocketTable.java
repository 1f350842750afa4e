package minos.process.relay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.local.ProcFolder;

/**
 * Linux's tables of TCP sockets. The kernel takes about 10 ms to print one, however short it is.
 * Without /proc, the first has all that lsof lists.
 */
enum SocketTable {
  IPV4("net/tcp"),
  IPV6("net/tcp6");

  private static final Pattern BLANKS = Pattern.compile(" +");
  private static final int LOCAL = 1;
  private static final int REMOTE = 2;
  private static final int STATE = 3;
  private static final int INODE = 9;

  /**
   * The length of the end of an address, which is the same in both tables: four bytes and a port.
   */
  private static final int TAIL = "0100007F:0050".length();

  /** The state of most lines, which are not worth splitting. */
  private static final String TIME_WAIT = " 06 ";

  static final String LISTEN = "0A";
  static final String ESTABLISHED = "01";

  private final Path file;

  SocketTable(String file) {
    this.file = ProcFolder.PATH.resolve(file);
  }

  /** One end of a connection, as the kernel writes it. */
  record End(String local, String remote, String state, String inode) {

    int port() {
      return port(local);
    }

    int remotePort() {
      return port(remote);
    }

    private static int port(String address) {
      return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
    }

    /**
     * Converts the local address from the form of the kernel, which writes 127.0.0.1 as 0100007F.
     * Of an IPv6 address only the end is known.
     */
    String address() {
      byte[] reversed = HexFormat.of().parseHex(local, 0, local.indexOf(':'));
      String address =
          IntStream.range(0, reversed.length)
              .mapToObj(i -> String.valueOf(reversed[reversed.length - 1 - i] & 0xFF))
              .collect(Collectors.joining("."));
      return address.equals("0.0.0.1") ? "::1" : address;
    }
  }

  boolean exists() {
    return Files.isReadable(file);
  }

  /**
   * The sockets that a process has open. Closed ones stay in the table for a minute, with inode 0.
   */
  List<End> read() throws IOException {
    return this == IPV4 && !exists() ? LsofSockets.read() : readWhile(line -> true);
  }

  private List<End> readWhile(Predicate<String> wanted) throws IOException {
    try (Stream<String> lines = exists() ? Files.lines(file) : Stream.of()) {
      return lines
          .skip(1)
          .takeWhile(wanted)
          .filter(line -> !line.contains(TIME_WAIT))
          .map(line -> BLANKS.split(line.strip()))
          .filter(words -> words.length > INODE && !words[INODE].equals("0"))
          .map(
              words -> new End(tail(words[LOCAL]), tail(words[REMOTE]), words[STATE], words[INODE]))
          .toList();
    }
  }

  /** The kernel prints these first, so the rest need not be read. */
  static List<End> readListening() throws IOException {
    if (!IPV4.exists()) {
      return IPV4.read().stream().filter(end -> end.state().equals(LISTEN)).toList();
    }
    Predicate<String> listens = line -> line.contains(" " + LISTEN + " ");
    return Stream.concat(IPV4.readWhile(listens).stream(), IPV6.readWhile(listens).stream())
        .toList();
  }

  static List<End> readAll() throws IOException {
    return Stream.concat(IPV4.read().stream(), IPV6.read().stream()).toList();
  }

  private static String tail(String address) {
    return address.substring(Math.max(0, address.length() - TAIL));
  }

  SocketTable other() {
    return this == IPV4 ? IPV6 : IPV4;
  }
}
