package minos.host.net;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

  /** The relay's data port and control port are above the ephemeral range. */
  private static final int DATA_PORT = 65100;

  private static final int CONTROL_PORT = DATA_PORT + 1;

  /** The source ports of the relay's own connections; see relay.pl. */
  private static final String RELAY_SOURCE_PORTS = "61000:64999";

  /**
   * The relay duplicates whole connections, not packets. A link has few connections, so the fault's
   * probability per packet is multiplied by this factor.
   */
  private static final int CONNECTION_PROBABILITY_FACTOR = 3;

  private static final int PERMILLE_MAX = 1000;

  /** Matches the line of statistics that relay.pl prints for one peer. */
  private static final Pattern STATS_LINE =
      Pattern.compile(
          "(?m)^(?<peer>[0-9.]+) back=(?<inbound>\\d+) connections=(?<connections>\\d+)"
              + " forth=(?<outbound>\\d+) silenced=(?<silentCloses>\\d+)"
              + " swallowed=(?<discardedBytes>\\d+) twice=(?<duplicated>\\d+)$");

  private RelayInsertionScripts() {}

  /**
   * Statistics of a relay for one peer.
   *
   * @param duplicated number of duplicated connections
   * @param outbound bytes to the peer
   * @param inbound bytes from the peer
   * @param discardedBytes bytes that the relay discarded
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

  /** The fault's strength in each direction of a link: a delay in ms, or else a permille. */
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
        new ArrayList<>(
            List.of("perl", "-e", program, String.valueOf(DATA_PORT), String.valueOf(seed)));
    strengthByPeer.forEach((peer, strength) -> argv.add(peerArgument(faultType, peer, strength)));
    return argv;
  }

  /**
   * Formats {@code IP:DELAY_MS:DUPLICATED:DISCARD_OUTBOUND:DISCARD_INBOUND}. The last three are
   * permille of the connections.
   */
  private static String peerArgument(Trouble faultType, String peer, LinkStrength strength) {
    long maxStrength = Math.max(strength.outbound(), strength.inbound());
    return switch (faultType) {
      case DELAY -> "%s:%d:0:0:0".formatted(peer, maxStrength);
      case DUPLICATE ->
          "%s:0:%d:0:0"
              .formatted(peer, Math.min(PERMILLE_MAX, CONNECTION_PROBABILITY_FACTOR * maxStrength));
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

  /** Redirects new connections to these peers through the relay, and resets the existing ones. */
  static String setRules(Iterable<String> peers) {
    StringBuilder nat = new StringBuilder();
    StringBuilder filter = new StringBuilder();
    for (String peer : peers) {
      String rulePrefix = "-A " + CHAIN + " -p tcp -d " + peer;
      String passFromRelay = rulePrefix + " --sport " + RELAY_SOURCE_PORTS + " -j RETURN\n";
      String passToRelay = rulePrefix + " --dport " + RELAY_SOURCE_PORTS + " -j RETURN\n";
      nat.append(passFromRelay);
      nat.append(rulePrefix).append(" -j REDIRECT --to-ports ").append(DATA_PORT).append('\n');
      filter.append(passFromRelay).append(passToRelay);
      filter.append(rulePrefix).append(" -j REJECT --reject-with tcp-reset\n");
    }
    // %1$s is the chain, %2$s its nat rules, and %3$s its filter rules.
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
    // %1$s is the chain, %2$s tells the relay to end, and %3$d is its port, polled until it closes.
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
        .formatted(CHAIN, controlScript("end").strip(), DATA_PORT);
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
    Matcher line = STATS_LINE.matcher(output);
    while (line.find()) {
      stats.put(
          line.group("peer"),
          new RelayStats(
              Long.parseLong(line.group("connections")),
              Long.parseLong(line.group("duplicated")),
              Long.parseLong(line.group("outbound")),
              Long.parseLong(line.group("inbound")),
              Long.parseLong(line.group("discardedBytes")),
              Long.parseLong(line.group("silentCloses"))));
    }
    return stats;
  }
}
