package minos.host.net;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import minos.cluster.Trouble;

/**
 * Builds the shell scripts that insert a relay (a TCP proxy) between a node and some peers, and
 * parses their output. Pure.
 *
 * <p>The relay runs on the node's host and uses the node's address, so partitions still apply. New
 * connections to the peers go through the relay. Existing connections are reset to force a
 * reconnect.
 */
final class RelayInsertionScripts {
  static final String CHAIN = "MINOS-RELAY";

  /** The relay's data port; the control port is PORT + 1. Both are above the ephemeral range. */
  private static final int PORT = 65100;

  private static final int CONTROL_PORT = PORT + 1;

  /** The source ports of the relay's own connections; see relay.pl. */
  private static final String RELAY_SOURCE_PORTS = "61000:64999";

  /**
   * Scales a per-packet probability to a per-connection one, since a link has fewer connections
   * than packets.
   */
  private static final int CONNECTION_PROBABILITY_FACTOR = 3;

  private static final Pattern COUNTS =
      Pattern.compile(
          "(?m)^([0-9.]+) back=(\\d+) connections=(\\d+) forth=(\\d+) silenced=(\\d+)"
              + " swallowed=(\\d+) twice=(\\d+)$");

  private RelayInsertionScripts() {}

  /**
   * Statistics of a relay for one peer.
   *
   * @param duplicated number of duplicated connections
   * @param outbound bytes to the peer
   * @param inbound bytes from the peer
   * @param discardedBytes bytes that it discarded
   * @param silentCloses closed connections whose other end was not notified
   */
  record RelayStats(
      long connections,
      long duplicated,
      long outbound,
      long inbound,
      long discardedBytes,
      long silentCloses) {
    boolean showsEffectOf(Trouble faultType) {
      return switch (faultType) {
        case DELAY -> connections > 0;
        case DUPLICATE -> duplicated > 0;
        case HALF_OPEN -> discardedBytes + silentCloses > 0;
        case LOSS, REORDER, CORRUPT, RATE, HOLD -> false;
      };
    }

    @Override
    public String toString() {
      return "%d connections (%d duplicated), %d bytes to the peer, %d back, %d discarded"
          .formatted(connections, duplicated, outbound, inbound, discardedBytes);
    }
  }

  /** The fault's strength in each direction of a link. */
  record LinkStrength(long outbound, long inbound) {}

  /**
   * The command that starts a node's relay.
   *
   * @param program the source of relay.pl
   * @param strengthByPeer the fault's strength by peer address
   */
  static List<String> command(
      String program, Trouble faultType, Map<String, LinkStrength> strengthByPeer, int seed) {
    List<String> argv =
        new ArrayList<>(List.of("perl", "-e", program, String.valueOf(PORT), String.valueOf(seed)));
    strengthByPeer.forEach((peer, strength) -> argv.add(argument(faultType, peer, strength)));
    return argv;
  }

  private static String argument(Trouble faultType, String peer, LinkStrength strength) {
    long maxStrength = Math.max(strength.outbound(), strength.inbound());
    return switch (faultType) {
      case DELAY -> "%s:%d:0:0:0".formatted(peer, maxStrength);
      case DUPLICATE ->
          "%s:0:%d:0:0"
              .formatted(peer, Math.min(1000, CONNECTION_PROBABILITY_FACTOR * maxStrength));
      case HALF_OPEN -> "%s:0:0:%d:%d".formatted(peer, strength.outbound(), strength.inbound());
      case LOSS, REORDER, CORRUPT, RATE, HOLD ->
          throw new IllegalArgumentException("the relay does not support " + faultType);
    };
  }

  /** Waits until the relay responds; fails if it does not. */
  static String awaitRelay() {
    return """
    for i in {1..300}; do
      { echo read >/dev/tcp/127.0.0.1/%d; } 2>/dev/null && exit 0
      sleep 0.05
    done
    echo 'the relay does not respond'; exit 1
    """
        .formatted(CONTROL_PORT);
  }

  /** Redirects all new connections to these peers to the relay. */
  static String setRules(Iterable<String> peers) {
    StringBuilder nat = new StringBuilder();
    StringBuilder filter = new StringBuilder();
    for (String peer : peers) {
      String rulePrefix = "-A " + CHAIN + " -p tcp -d " + peer;
      nat.append(rulePrefix).append(" --sport ").append(RELAY_SOURCE_PORTS).append(" -j RETURN\n");
      nat.append(rulePrefix).append(" -j REDIRECT --to-ports ").append(PORT).append('\n');
      filter
          .append(rulePrefix)
          .append(" --sport ")
          .append(RELAY_SOURCE_PORTS)
          .append(" -j RETURN\n");
      filter
          .append(rulePrefix)
          .append(" --dport ")
          .append(RELAY_SOURCE_PORTS)
          .append(" -j RETURN\n");
      filter.append(rulePrefix).append(" -j REJECT --reject-with tcp-reset\n");
    }
    return """
    set -e
    iptables-restore -w --noflush <<'RULES'
    *nat
    :%1$s - [0:0]
    %2$sCOMMIT
    *filter
    :%1$s - [0:0]
    -A %1$s -p tcp --tcp-flags RST RST -j RETURN
    %3$sCOMMIT
    RULES
    for table in nat filter; do
      iptables -w -t $table -C OUTPUT -j %1$s 2>/dev/null || iptables -w -t $table -I OUTPUT 1 -j %1$s
    done
    """
        .formatted(CHAIN, nat, filter);
  }

  /**
   * Opens connections to each peer and sends a short message on each. Waits up to {@code seconds}
   * for the peers to close them.
   *
   * @param program the source of probe.pl
   */
  static String probe(String program, Iterable<String> peers, int connections, String seconds) {
    return "perl - %s %d %d %s <<'PROGRAM'\n%sPROGRAM\n"
        .formatted(
            seconds, PartitionScripts.PROBE_PORT, connections, String.join(" ", peers), program);
  }

  /** Prints each peer's round-trip time in microseconds, measured with a refused connection. */
  static String roundTrips(Iterable<String> peers) {
    return """
    for peer in %s; do
      t=${EPOCHREALTIME/[.,]/}
      timeout 5 bash -c "exec 3<>/dev/tcp/$peer/%d && cat <&3" >/dev/null 2>&1
      echo "$peer $(( ${EPOCHREALTIME/[.,]/} - t ))"
    done
    """
        .formatted(String.join(" ", peers), PartitionScripts.PROBE_PORT);
  }

  /** Prints all statistics; fails if no relay responds. */
  static String readStats() {
    return controlScript("read");
  }

  /** Ends the relay and removes its rules, then prints all remaining rules. */
  static String remove() {
    return """
    for table in nat filter; do
      while iptables -w -t $table -D OUTPUT -j %1$s 2>/dev/null; do :; done
      iptables -w -t $table -F %1$s 2>/dev/null && iptables -w -t $table -X %1$s
    done
    ( %2$s ) >/dev/null 2>&1
    for i in {1..40}; do
      { : >/dev/tcp/127.0.0.1/%3$d; } 2>/dev/null || break
      sleep 0.05
    done
    iptables -w -S; iptables -w -t nat -S
    { : >/dev/tcp/127.0.0.1/%3$d; } 2>/dev/null && echo %1$s still relays
    true
    """
        .formatted(CHAIN, controlScript("end").strip(), PORT);
  }

  private static String controlScript(String command) {
    return "exec 3<>/dev/tcp/127.0.0.1/%d && echo %s >&3 && cat <&3\n"
        .formatted(CONTROL_PORT, command);
  }

  static boolean hasLeftovers(String output) {
    return output.contains(CHAIN);
  }

  /** Parses the output of {@link #readStats()}: the statistics for each peer, by its address. */
  static Map<String, RelayStats> parseStats(String output) {
    Map<String, RelayStats> stats = new LinkedHashMap<>();
    Matcher line = COUNTS.matcher(output);
    while (line.find()) {
      long[] counts =
          IntStream.rangeClosed(2, 7).mapToObj(line::group).mapToLong(Long::parseLong).toArray();
      stats.put(
          line.group(1),
          new RelayStats(counts[1], counts[5], counts[2], counts[0], counts[4], counts[3]));
    }
    return stats;
  }
}
