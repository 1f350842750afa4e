package minos.host.remote;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.local.CommandResult;

/**
 * Finds a server that somebody else runs on a host, and tells which faults would miss it.
 *
 * @param address at which clients reach it; empty for the current one of the host
 * @param port the first of its ports
 */
record AttachedServer(RemoteHost host, Optional<String> address, int port) {
  /** Programs that hold a port of the host for a container, while the kernel forwards it. */
  private static final Set<String> FORWARDERS = Set.of("docker-proxy", "dockerd", "conmon");

  /** Programs that carry the connections of a container without root. */
  private static final Pattern PROXIES = Pattern.compile("rootless.*|slirp4netns|pas(ta|st).*");

  private record Listener(String pid, String program) {}

  /** Makes its process the one that gets signals; returns why a pause would miss the server. */
  Optional<String> pauseObstacle() throws FaultNotInjected {
    Optional<Listener> found = listener();
    // Process 1 ignores the signal.
    if (found.filter(it -> !it.pid.equals("1")).isEmpty()) {
      return Optional.of(
          "Minos does not see the process at port %d of %s, or that is process 1; a pod needs shareProcessNamespace"
              .formatted(port, host.name()));
    }
    return found
        .map(Listener::program)
        .filter(program -> FORWARDERS.contains(program) || PROXIES.matcher(program).matches())
        .map(program -> forwarded(port, "belongs to " + program));
  }

  /** Why the packets of the server do not pass the rules and queues of Minos. */
  Optional<String> networkObstacle(Collection<Integer> ports) throws FaultNotInjected {
    String rules = host.run("iptables -w -t nat -S").output();
    for (int each : ports) {
      if (rules.lines().anyMatch(rule -> translates(rule, each))) {
        return Optional.of(forwarded(each, "is forwarded by a DNAT rule"));
      }
    }
    Optional<Listener> found = listener();
    return found.isEmpty()
        ? Optional.of(forwarded(port, "belongs to no process there"))
        : found
            .map(Listener::program)
            .filter(FORWARDERS::contains)
            .map(program -> forwarded(port, "belongs to " + program));
  }

  private boolean translates(String rule, int to) {
    return rule.contains(" --dport " + to + " ")
        && rule.contains(" -j DNAT")
        && (!rule.matches(".*[^!] -d \\S+/32 .*")
            || Stream.concat(address.stream(), Stream.of(host.address()))
                .anyMatch(own -> rule.contains(" -d " + own + "/32 ")));
  }

  private String forwarded(int which, String how) {
    return "port %d of %s %s, so the fault would miss the server; run its container with --network host, or define the fault in 'faults'"
        .formatted(which, host.name(), how);
  }

  private Optional<Listener> listener() throws FaultNotInjected {
    String sockets =
        addresses().stream()
            .map(each -> "%s:%04X".formatted(each, port))
            .collect(Collectors.joining(" "));
    CommandResult found = host.run(host.controlCommand("attach " + sockets));
    String[] words = found.output().strip().split(" ", 2);
    return found.succeeded() && words.length == 2
        ? Optional.of(new Listener(words[0], words[1]))
        : Optional.empty();
  }

  /** Where it may listen, the most specific first; other servers may have the port elsewhere. */
  private List<String> addresses() throws FaultNotInjected {
    String named = address.orElse(host.address());
    try {
      List<InetAddress> all = new ArrayList<>(List.of(InetAddress.getAllByName(named)));
      if (!named.matches("[0-9.]+|.*:.*")) {
        // The name may stand for a public address, which the machine does not see.
        all.add(InetAddress.getByName(host.address()));
      }
      return Stream.concat(
              all.stream().flatMap(AttachedServer::asInProcNet),
              Stream.of("0".repeat(8), "0".repeat(32)))
          .toList();
    } catch (UnknownHostException e) {
      throw new FaultNotInjected(host.name() + ": the address " + named + " is unknown", e);
    }
  }

  /** An IPv6 socket can have an IPv4 address, too. */
  private static Stream<String> asInProcNet(InetAddress address) {
    ByteBuffer words = ByteBuffer.wrap(address.getAddress()).order(ByteOrder.LITTLE_ENDIAN);
    StringBuilder hex = new StringBuilder();
    while (words.hasRemaining()) {
      hex.append("%08X".formatted(words.getInt()));
    }
    return words.capacity() == Integer.BYTES
        ? Stream.of(hex.toString(), "0000000000000000FFFF0000" + hex)
        : Stream.of(hex.toString());
  }
}
