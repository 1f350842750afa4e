package minos.host.net;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Grudge.Manner;

/**
 * Builds the iptables scripts for partitions, and parses their output. Pure.
 *
 * <p>Minos's chains have one rule per peer, which either drops or just counts the peer's packets. A
 * single packet can therefore verify a link direction, without waiting for a timeout: it shows up
 * in a counter either way.
 */
public final class PartitionScripts {
  /** The chain that counts or drops the packets that a node receives. */
  static final String CHAIN_IN = "MINOS-IN";

  /**
   * Matches {@code -A MINOS-IN -s 10.213.0.3/32 -c 12 840 -j DROP}: 12 packets of 840 bytes in
   * total.
   */
  private static final Pattern INBOUND_COUNTER =
      Pattern.compile(
          "-A "
              + CHAIN_IN
              + " -s (?<peer>[0-9.]+)(?:/32)?(?: -p tcp)?"
              + " -c (?<packets>\\d+) \\d+(?: -j (?<target>DROP|REJECT))?");

  /** The chain that drops the packets of a node to clients. */
  private static final String CHAIN_OUT = "MINOS-OUT";

  /**
   * Matches {@code -A MINOS-OUT -d 10.213.0.1/32 -c 12 840 -j DROP}; group 1 is the packet count.
   */
  private static final Pattern OUTBOUND_DROP_COUNTER =
      Pattern.compile("-A " + CHAIN_OUT + " -d [0-9.]+(?:/32)? -c (\\d+) \\d+ -j DROP");

  /**
   * The port for probes, the test packets that verify a link. It is the discard port, where no
   * program listens and the kernel responds.
   */
  static final int PROBE_PORT = 9;

  /** Advice appended to the error for a lost probe. */
  static final String PROBE_HINT =
      "; the proof needs UDP and TCP to port %d of each node, so allow that in security groups and network policies"
          .formatted(PROBE_PORT);

  private static final Predicate<String> IS_IPV6 = address -> address.contains(":");

  /**
   * Allows IPv6 neighbour discovery, the counterpart of ARP; otherwise cutting one direction would
   * cut both.
   */
  private static final String NEIGHBOUR_DISCOVERY_RULES =
      """
      -A %1$s -p ipv6-icmp --icmpv6-type neighbour-solicitation -j RETURN
      -A %1$s -p ipv6-icmp --icmpv6-type neighbour-advertisement -j RETURN
      """
          .formatted(CHAIN_IN);

  private PartitionScripts() {}

  /**
   * The counters of the rules for a peer.
   *
   * @param packets packets that passed or were dropped
   * @param rejected packets that were answered by a reset
   */
  record Counter(long packets, boolean isDropping, long rejected) {
    Counter(long packets, boolean isDropping) {
      this(packets, isDropping, /* rejected= */ 0);
    }

    private Counter plus(Counter other) {
      return new Counter(
          packets + other.packets, isDropping || other.isDropping, rejected + other.rejected);
    }
  }

  /**
   * Creates Minos's chains, and makes INPUT and OUTPUT jump to them. They drop nothing until {@link
   * #setRules} fills them. Idempotent.
   */
  static String activate() {
    return eachChain(
        """
        $tables -w -N $2 2>/dev/null
        $tables -w -C $1 -j $2 2>/dev/null || $tables -w -I $1 1 -j $2 || exit
        """);
  }

  /** Removes the jumps to the chains, but keeps their rules and counters. */
  static String deactivate() {
    return eachChain("while $tables -w -D $1 -j $2 2>/dev/null; do :; done\n");
  }

  /**
   * Runs commands for each chain. In the commands, {@code $tables} is iptables or ip6tables, {@code
   * $1} is INPUT or OUTPUT, and {@code $2} is Minos's chain. The IPv6 chains exist only where
   * {@link #setRules} was given IPv6 addresses.
   */
  private static String eachChain(String commands) {
    return """
    for tables in iptables $(ip6tables -w -S %1$s >/dev/null 2>&1 && echo ip6tables); do
    for hook in 'INPUT %1$s' 'OUTPUT %2$s'; do
    set -- $hook
    %3$sdone
    done
    """
        .formatted(CHAIN_IN, CHAIN_OUT, commands);
  }

  /**
   * Replaces all of a node's rules, atomically per IP version, so that no packet sees a partial
   * rule set.
   *
   * @param peers addresses of all other nodes, and of clients if the partition includes them
   * @param droppedSources the peers whose packets are dropped
   * @param manner whether TCP packets from these peers vanish, or are answered by a reset
   * @param droppedTargets destinations for which outgoing packets are dropped
   * @param controlPort the port of Minos's own connection to the host, which is never blocked
   */
  static String setRules(
      Collection<String> peers,
      Set<String> droppedSources,
      Manner manner,
      Set<String> droppedTargets,
      OptionalInt controlPort) {
    String controlRules =
        controlPort.stream()
            .mapToObj(port ->
                "-A %s -p tcp --dport %d -j RETURN\n-A %s -p tcp --sport %2$d -j RETURN\n"
                    .formatted(CHAIN_IN, port, CHAIN_OUT))
            .collect(Collectors.joining());
    Function<Predicate<String>, String> rulesForIpVersion =
        hasIpVersion ->
            Stream.concat(
                    peers.stream()
                        .filter(hasIpVersion)
                        .map(peer ->
                            droppedSources.contains(peer)
                                ? dropRules(peer, manner)
                                : countOnlyRule(peer)),
                    droppedTargets.stream()
                        .filter(hasIpVersion)
                        .map(address -> "-A " + CHAIN_OUT + " -d " + address + " -j DROP\n"))
                .collect(Collectors.joining());
    String ipv6Rules = rulesForIpVersion.apply(IS_IPV6);
    String ipv4Script =
        replaceRules("iptables", controlRules + rulesForIpVersion.apply(IS_IPV6.negate()));
    if (ipv6Rules.isEmpty()) {
      return ipv4Script;
    }
    String ipv6Script =
        replaceRules("ip6tables", NEIGHBOUR_DISCOVERY_RULES + controlRules + ipv6Rules);
    return ipv4Script + ipv6Script + activate();
  }

  private static String replaceRules(String program, String rules) {
    return """
    %s-restore -w --noflush <<'RULES' || exit
    *filter
    :%s - [0:0]
    :%s - [0:0]
    %sCOMMIT
    RULES
    """
        .formatted(program, CHAIN_IN, CHAIN_OUT, rules);
  }

  /**
   * Returns the rules that drop a peer's packets; with REJECT, the peer's RST packets still pass.
   */
  private static String dropRules(String peer, Manner manner) {
    return switch (manner) {
      case DROP, FLAP, DISCARD -> rule(peer, " -j DROP");
      case REJECT ->
          rule(peer, " -p tcp --tcp-flags RST RST -j RETURN")
              + rule(peer, " -p tcp -j REJECT --reject-with tcp-reset")
              + rule(peer, " -j DROP");
    };
  }

  private static String countOnlyRule(String peer) {
    return rule(peer, "");
  }

  private static String rule(String peer, String matchAndTarget) {
    return "-A " + CHAIN_IN + " -s " + peer + matchAndTarget + "\n";
  }

  /** Prints the counters of Minos's chains, if they exist. */
  public static String readCounters() {
    return "for chain in %s %s; do iptables -w -v -S $chain 2>/dev/null || true; done\n"
        .formatted(CHAIN_IN, CHAIN_OUT);
  }

  /**
   * Sends one datagram to each peer; if the partition resets connections, also tries to connect.
   */
  static String probe(Collection<String> peers, Manner manner) {
    String connect =
        manner == Manner.REJECT
            ? "timeout 0.3 bash -c \"</dev/tcp/$peer/%d\"; ".formatted(PROBE_PORT)
            : "";
    return "for peer in %s; do printf m >/dev/udp/$peer/%d; %sdone 2>/dev/null || true\n"
        .formatted(String.join(" ", peers), PROBE_PORT, connect);
  }

  /** Removes the chains, then prints all remaining rules. */
  static String remove() {
    return deactivate()
        + eachChain("$tables -w -F $2 2>/dev/null && $tables -w -X $2\n")
        + "ip6tables -w -S 2>/dev/null; iptables -w -S\n";
  }

  /** Whether the output of {@link #remove()} still has a rule of Minos. */
  static boolean hasLeftovers(String output) {
    return output.contains(CHAIN_IN) || output.contains(CHAIN_OUT);
  }

  /**
   * Parses the output of {@link #readCounters()}: the number of dropped packets from the node to
   * clients.
   */
  static Counter parseDropsToClients(String output) {
    Matcher line = OUTBOUND_DROP_COUNTER.matcher(output);
    return line.find()
        ? new Counter(Long.parseLong(line.group(1)), /* isDropping= */ true)
        : new Counter(0, /* isDropping= */ false);
  }

  /** Parses the output of {@link #readCounters()}: the counters for each peer, by its address. */
  static Map<String, Counter> parseCounters(String output) {
    Map<String, Counter> counters = new LinkedHashMap<>();
    Matcher line = INBOUND_COUNTER.matcher(output);
    while (line.find()) {
      long packets = Long.parseLong(line.group("packets"));
      String target = line.group("target");
      Counter counter =
          "REJECT".equals(target)
              ? new Counter(/* packets= */ 0, /* isDropping= */ true, /* rejected= */ packets)
              : new Counter(packets, /* isDropping= */ target != null);
      counters.merge(line.group("peer"), counter, Counter::plus);
    }
    return counters;
  }
}
