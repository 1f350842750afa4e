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
 * Linux's tables of TCP sockets. The kernel takes about 10 ms to print a table, however short it
 * is. Without /proc, {@link #IPV4} contains all sockets that lsof lists.
 */
enum SocketTable {
  IPV4("net/tcp"),
  IPV6("net/tcp6");

  private static final Pattern BLANKS = Pattern.compile(" +");
  private static final int LOCAL_COLUMN = 1;
  private static final int REMOTE_COLUMN = 2;
  private static final int STATE_COLUMN = 3;
  private static final int INODE_COLUMN = 9;

  /**
   * Only the last four address bytes and the port are kept, so that IPv4 and IPv6 entries compare
   * equal.
   */
  private static final int ADDRESS_TAIL_LENGTH = "0100007F:0050".length();

  /** The state of a closed socket. Most lines have this state, and are skipped without parsing. */
  private static final String TIME_WAIT = " 06 ";

  static final String LISTEN = "0A";
  static final String ESTABLISHED = "01";

  private final Path file;

  SocketTable(String file) {
    this.file = ProcFolder.PATH.resolve(file);
  }

  /** One end of a connection, in the kernel's format: 127.0.0.1:80 is {@code 0100007F:0050}. */
  record Endpoint(String local, String remote, String state, String inode) {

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
     * Converts the local address from the kernel's format, in which 127.0.0.1 is 0100007F. Only the
     * last four bytes of an IPv6 address are known.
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

  /** Reads the open sockets. Skips closed sockets, which linger for a minute with inode 0. */
  List<Endpoint> read() throws IOException {
    return this == IPV4 && !exists() ? LsofSockets.read() : readWhile(line -> true);
  }

  private List<Endpoint> readWhile(Predicate<String> condition) throws IOException {
    try (Stream<String> lines = exists() ? Files.lines(file) : Stream.of()) {
      return lines
          .skip(1) // the header
          .takeWhile(condition)
          .filter(line -> !line.contains(TIME_WAIT))
          .map(line -> BLANKS.split(line.strip()))
          .filter(columns -> columns.length > INODE_COLUMN && !columns[INODE_COLUMN].equals("0"))
          .map(columns ->
              new Endpoint(
                  addressTail(columns[LOCAL_COLUMN]),
                  addressTail(columns[REMOTE_COLUMN]),
                  columns[STATE_COLUMN],
                  columns[INODE_COLUMN]))
          .toList();
    }
  }

  /**
   * Reads the listening sockets. The kernel prints them first, so the rest of the table is skipped.
   */
  static List<Endpoint> readListening() throws IOException {
    if (!IPV4.exists()) {
      return IPV4.read().stream().filter(endpoint -> endpoint.state().equals(LISTEN)).toList();
    }
    Predicate<String> isListening = line -> line.contains(" " + LISTEN + " ");
    return Stream.concat(IPV4.readWhile(isListening).stream(), IPV6.readWhile(isListening).stream())
        .toList();
  }

  static List<Endpoint> readAll() throws IOException {
    return Stream.concat(IPV4.read().stream(), IPV6.read().stream()).toList();
  }

  private static String addressTail(String address) {
    return address.substring(Math.max(0, address.length() - ADDRESS_TAIL_LENGTH));
  }

  SocketTable other() {
    return this == IPV4 ? IPV6 : IPV4;
  }
}
