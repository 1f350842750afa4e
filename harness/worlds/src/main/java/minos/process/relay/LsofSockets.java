package minos.process.relay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.local.LocalProgram;
import minos.process.relay.SocketTable.Endpoint;

/**
 * Emulates {@link SocketTable} with lsof on systems without /proc. In each {@link Endpoint}, the
 * field for the socket's inode holds the pid of its process instead.
 */
final class LsofSockets {
  private static final Duration LSOF_TIMEOUT = Duration.ofSeconds(10);

  /** Matches {@code n*:80} and {@code n127.0.0.1:5000->127.0.0.1:80}. */
  private static final Pattern SOCKET_LINE =
      Pattern.compile(
          "n(?<host>\\S+?):(?<port>\\d+)(?:->(?<remoteHost>\\S+):(?<remotePort>\\d+))?");

  private static final Pattern IPV4 = Pattern.compile("(\\d+)\\.(\\d+)\\.(\\d+)\\.(\\d+)");

  private LsofSockets() {}

  static boolean isAvailable() {
    return LocalProgram.find("lsof").isPresent();
  }

  static List<Endpoint> read() {
    return parse(LocalProgram.of("lsof", "-w", "-nP", "-iTCP", "-Fpn").run(LSOF_TIMEOUT).output());
  }

  /**
   * Parses the output of lsof.
   *
   * @param output a line {@code p17} for each process, and {@code n*:80} or {@code nLOCAL->REMOTE}
   *     for each of its sockets
   */
  static List<Endpoint> parse(String output) {
    List<Endpoint> endpoints = new ArrayList<>();
    String pid = "";
    for (String line : output.lines().toList()) {
      Matcher socket = SOCKET_LINE.matcher(line);
      if (line.startsWith("p")) {
        pid = line.substring("p".length());
      } else if (socket.matches()) {
        String local = toProcNetFormat(socket.group("host"), socket.group("port"));
        boolean isListening = socket.group("remoteHost") == null;
        endpoints.add(
            isListening
                ? new Endpoint(local, toProcNetFormat("*", "0"), SocketTable.LISTEN, pid)
                : new Endpoint(
                    local,
                    toProcNetFormat(socket.group("remoteHost"), socket.group("remotePort")),
                    SocketTable.ESTABLISHED,
                    pid));
      }
    }
    return endpoints;
  }

  /** Hexadecimal with reversed address bytes: 127.0.0.1 and 80 become {@code 0100007F:0050}. */
  private static String toProcNetFormat(String host, String port) {
    // [::1] keeps its last four bytes. Any other host without an IPv4 address, such as *, is zero.
    Matcher bytes = IPV4.matcher(host.equals("[::1]") ? "0.0.0.1" : host);
    String reversed =
        bytes.find()
            ? IntStream.of(4, 3, 2, 1)
                .mapToObj(at -> "%02X".formatted(Integer.parseInt(bytes.group(at))))
                .collect(Collectors.joining())
            : "00000000";
    return "%s:%04X".formatted(reversed, Integer.parseInt(port));
  }
}
