package minos.host.net;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.cluster.Trouble;

/**
 * Builds the shell scripts for packet faults between a node and some peers, and parses their
 * output. Pure.
 *
 * <p>Packet loss uses iptables at the receiver, because TCP would notice a drop at the sender. All
 * other faults use a tc(8) qdisc at the sender, limited to those peers.
 */
final class PacketFaultScripts {
  static final String CHAIN = "MINOS-LOSS";

  /**
   * The handles of Minos's qdiscs. They are deliberately unusual, because Minos removes every qdisc
   * that uses them.
   */
  private static final String ROOT_HANDLE = "6d69:";

  private static final String LEAF_HANDLE = "6d6a:";

  /** Matches {@code -A MINOS-LOSS -s 10.213.0.3/32 -m statistic ... -c 12 840 -j DROP}. */
  private static final Pattern COUNTER =
      Pattern.compile(
          "-A "
              + CHAIN
              + " -s (?<peer>[0-9.]+)(?:/32)?(?: -m statistic[^\\n]*?)?"
              + " -c (?<packets>\\d+) \\d+(?<drop> -j DROP)?");

  /**
   * Matches {@code qdisc tbf 6d6a: ...}, then {@code Sent 840 bytes 12 pkt (dropped 0, overlimits
   * 3}.
   */
  private static final Pattern QUEUE_STATS =
      Pattern.compile(
          "qdisc (?<kind>\\S+) "
              + LEAF_HANDLE
              + "[^\\n]*\\n\\s*Sent \\d+ bytes (?<packets>\\d+) pkt"
              + " \\(dropped (?<dropped>\\d+), overlimits (?<overlimits>\\d+)");

  private PacketFaultScripts() {}

  /** Received and dropped packets of a peer. */
  record LossStats(long arrived, long dropped) {}

  /** Counters of a queue; {@code overlimits} counts packets that had to wait or were refused. */
  record QueueStats(String kind, long packets, long dropped, long overlimits) {}

  /**
   * Injects a packet fault, replacing the previous fault.
   *
   * @param strengths the fault's strength for each peer address, in milliseconds for a delay,
   *     kbit/s for a rate limit, and otherwise per mille
   */
  static String setRules(Trouble faultType, Map<String, Long> strengths) {
    return "set -e\n"
        + (faultType == Trouble.LOSS ? lossScript(strengths) : qdiscScript(faultType, strengths));
  }

  private static String lossScript(Map<String, Long> permilleByPeer) {
    // Two rules for each peer: the first only counts its packets, and the second drops some.
    String rules =
        permilleByPeer.entrySet().stream()
            .map(peer ->
                "-A %1$s -s %2$s%n-A %1$s -s %2$s -m statistic --mode random --probability %3$s -j DROP%n"
                    .formatted(CHAIN, peer.getKey(), probability(peer.getValue())))
            .collect(Collectors.joining());
    return """
    iptables-restore -w --noflush <<'RULES'
    *filter
    :%1$s - [0:0]
    %2$sCOMMIT
    RULES
    iptables -w -C INPUT -j %1$s 2>/dev/null || iptables -w -I INPUT 1 -j %1$s
    """
        .formatted(CHAIN, rules);
  }

  private static String qdiscScript(Trouble faultType, Map<String, Long> strengths) {
    long strength = strengths.values().stream().mapToLong(Long::longValue).max().orElse(0);
    String filters =
        strengths.keySet().stream()
            .map(peer ->
                "tc filter add dev $dev parent %s protocol ip prio 1 u32 match ip dst %s/32 flowid %1$s20\n"
                    .formatted(ROOT_HANDLE, peer))
            .collect(Collectors.joining());
    // $dev is the interface that leads to the first peer; %2$s is the root handle.
    // Replace only the kernel's default qdisc (handle 0). Any other qdisc would not come back when
    // ours is removed. Class 20 gets the packets to the peers, and class 10 all other packets.
    return """
    route=$(ip route get %1$s); route=${route#* dev }; dev=${route%%%% *}
    case $(tc qdisc show dev $dev root) in
      *' %2$s '*) tc qdisc del dev $dev root ;;
      '' | *' 0: '*) ;;
      *) echo "$dev has a custom qdisc; Minos will not replace it"; exit 1 ;;
    esac
    tc qdisc add dev $dev root handle %2$s htb default 10
    tc class add dev $dev parent %2$s classid %2$s10 htb rate 10gbit quantum 60000
    tc class add dev $dev parent %2$s classid %2$s20 htb rate 10gbit quantum 60000
    tc qdisc add dev $dev parent %2$s20 handle %3$s %4$s
    %5$s\
    """
        .formatted(
            strengths.keySet().iterator().next(),
            ROOT_HANDLE,
            LEAF_HANDLE,
            leafQdisc(faultType, strength),
            filters);
  }

  /** Returns a command that succeeds if the kernel supports netem, and changes nothing. */
  static String tryNetem() {
    return "tc qdisc add dev lo root netem delay 0ms && tc qdisc del dev lo root\n";
  }

  private static String leafQdisc(Trouble faultType, long strength) {
    return switch (faultType) {
      case LOSS -> "netem loss random " + percent(strength);
      case DELAY -> {
        long jitterMillis = strength / 5;
        yield "netem delay %dms %dms".formatted(strength, jitterMillis);
      }
      case DUPLICATE -> "netem duplicate " + percent(strength);
      case REORDER -> "netem delay 20ms reorder " + percent(strength);
      case CORRUPT -> "netem corrupt " + percent(strength);
      case HALF_OPEN, HOLD ->
          throw new IllegalArgumentException(faultType.label() + " needs a relay");
      case RATE -> "tbf rate %dkbit burst 4kb latency 400ms".formatted(strength);
    };
  }

  /**
   * Sends 100 datagrams to each peer. For a rate limit, each datagram is 1 kB of zero digits;
   * otherwise it is one letter.
   */
  static String sendTestPackets(Trouble faultType, Iterable<String> peers) {
    String printfArguments = faultType == Trouble.RATE ? "'%01000d' 0" : "m";
    return "for peer in %s; do for i in {1..100}; do printf %s >/dev/udp/$peer/%d; done; done 2>/dev/null || true\n"
        .formatted(String.join(" ", peers), printfArguments, PartitionScripts.PROBE_PORT);
  }

  /** Prints each peer's round-trip time in microseconds, measured with a refused connection. */
  static String roundTrips(Iterable<String> peers) {
    return """
    for peer in %s; do
      t=${EPOCHREALTIME/[.,]/}
      timeout 5 bash -c "</dev/tcp/$peer/%d" 2>/dev/null
      echo "$peer $(( ${EPOCHREALTIME/[.,]/} - t ))"
    done
    """
        .formatted(String.join(" ", peers), PartitionScripts.PROBE_PORT);
  }

  /** Prints all counters. */
  static String readCounters() {
    return "iptables -w -v -S %s 2>/dev/null || true\ntc -s qdisc show\n".formatted(CHAIN);
  }

  /** Removes Minos's rules and queues, then prints the remaining ones. */
  static String removeRules() {
    return """
    while iptables -w -D INPUT -j %1$s 2>/dev/null; do :; done
    iptables -w -F %1$s 2>/dev/null && iptables -w -X %1$s
    tc qdisc show | while read -r _ _ handle _ dev _; do
      [ "$handle" != %2$s ] || tc qdisc del dev $dev root
    done
    iptables -w -S; tc qdisc show
    """
        .formatted(CHAIN, ROOT_HANDLE);
  }

  static boolean hasLeftovers(String output) {
    return output.contains(CHAIN) || output.contains("htb " + ROOT_HANDLE);
  }

  /**
   * Parses the output of {@link #readCounters()}: received and dropped packets for each peer, by
   * its address.
   */
  static Map<String, LossStats> parseLosses(String output) {
    Map<String, LossStats> losses = new LinkedHashMap<>();
    Matcher line = COUNTER.matcher(output);
    while (line.find()) {
      long packets = Long.parseLong(line.group("packets"));
      // Each peer has two rules: one counts all its packets, and the other drops some.
      boolean isDropRule = line.group("drop") != null;
      LossStats counts =
          isDropRule
              ? new LossStats(/* arrived= */ 0, packets)
              : new LossStats(packets, /* dropped= */ 0);
      losses.merge(
          line.group("peer"),
          counts,
          (a, b) -> new LossStats(a.arrived + b.arrived, a.dropped + b.dropped));
    }
    return losses;
  }

  /** Parses the counters of the packet queue. */
  static QueueStats parseQueue(String output) {
    Matcher queue = QUEUE_STATS.matcher(output);
    return queue.find()
        ? new QueueStats(
            queue.group("kind"),
            Long.parseLong(queue.group("packets")),
            Long.parseLong(queue.group("dropped")),
            Long.parseLong(queue.group("overlimits")))
        : new QueueStats(/* kind= */ "", /* packets= */ 0, /* dropped= */ 0, /* overlimits= */ 0);
  }

  private static String probability(long permille) {
    return String.format(Locale.ROOT, "%.3f", permille / 1000.0);
  }

  private static String percent(long permille) {
    return String.format(Locale.ROOT, "%.1f%%", permille / 10.0);
  }
}
