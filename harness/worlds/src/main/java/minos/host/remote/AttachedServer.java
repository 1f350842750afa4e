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
 * Finds an externally managed server on a host, and reports which faults would not reach it.
 *
 * @param address the address that clients use; empty for the host's current address
 * @param port the server's first port
 */
record AttachedServer(RemoteHost host, Optional<String> address, int port) {
  /** Programs that only reserve a container's published port; the kernel forwards the traffic. */
  private static final Set<String> PORT_RESERVERS = Set.of("docker-proxy", "dockerd", "conmon");

  /** Programs that proxy the connections of a rootless container. */
  private static final Pattern PROXIES = Pattern.compile("rootless.*|slirp4netns|pas(ta|st).*");

  private record Listener(String pid, String program) {}

  /**
   * Finds the server's process, and makes it the target of future signals. Returns why a pause
   * would not reach the server; empty if it would.
   */
  Optional<String> attachForPause() throws FaultNotInjected {
    Optional<Listener> listener = attachToListener();
    // PID 1 ignores SIGSTOP.
    if (listener.isEmpty() || listener.get().pid.equals("1")) {
      return Optional.of(
          "Minos does not see the process at port %d of %s, or that is process 1; a pod needs shareProcessNamespace"
              .formatted(port, host.name()));
    }
    String program = listener.get().program();
    return PORT_RESERVERS.contains(program) || PROXIES.matcher(program).matches()
        ? Optional.of(forwardedPortMessage(port, "belongs to " + program))
        : Optional.empty();
  }

  /**
   * Returns why the server's packets would bypass Minos's iptables rules and tc queues; empty if
   * they would not.
   */
  Optional<String> whyNoNetworkFaults(Collection<Integer> ports) throws FaultNotInjected {
    String rules = host.run("iptables -w -t nat -S").output();
    for (int serverPort : ports) {
      if (rules.lines().anyMatch(rule -> isDnatFor(rule, serverPort))) {
        return Optional.of(forwardedPortMessage(serverPort, "is forwarded by a DNAT rule"));
      }
    }
    Optional<Listener> listener = attachToListener();
    if (listener.isEmpty()) {
      return Optional.of(forwardedPortMessage(port, "belongs to no process there"));
    }
    String program = listener.get().program();
    return PORT_RESERVERS.contains(program)
        ? Optional.of(forwardedPortMessage(port, "belongs to " + program))
        : Optional.empty();
  }

  private boolean isDnatFor(String rule, int targetPort) {
    if (!rule.contains(" --dport " + targetPort + " ") || !rule.contains(" -j DNAT")) {
      return false;
    }
    // Matches "-d 10.0.0.1/32", but not its negation "! -d 10.0.0.1/32".
    boolean isForOneAddress = rule.matches(".*[^!] -d \\S+/32 .*");
    return !isForOneAddress
        || Stream.concat(address.stream(), Stream.of(host.address()))
            .anyMatch(ip -> rule.contains(" -d " + ip + "/32 "));
  }

  private String forwardedPortMessage(int forwardedPort, String reason) {
    return "port %d of %s %s, so the fault would miss the server; run its container with --network host, or define the fault in 'faults'"
        .formatted(forwardedPort, host.name(), reason);
  }

  /** Finds the process that listens on the port, and makes it the target of future signals. */
  private Optional<Listener> attachToListener() throws FaultNotInjected {
    String sockets =
        candidateHexAddresses().stream()
            .map(hexAddress -> "%s:%04X".formatted(hexAddress, port))
            .collect(Collectors.joining(" "));
    CommandResult result = host.run(host.nodeFunctionCommand("attach " + sockets));
    String[] pidAndProgram = result.output().strip().split(" ", 2);
    return result.succeeded() && pidAndProgram.length == 2
        ? Optional.of(new Listener(pidAndProgram[0], pidAndProgram[1]))
        : Optional.empty();
  }

  /**
   * The addresses on which the server may listen, most specific first; other servers may use the
   * same port on other addresses.
   */
  private List<String> candidateHexAddresses() throws FaultNotInjected {
    String hostName = address.orElse(host.address());
    try {
      List<InetAddress> resolved = new ArrayList<>(List.of(InetAddress.getAllByName(hostName)));
      boolean isIpAddress = hostName.matches("[0-9.]+|.*:.*");
      if (!isIpAddress) {
        // The name may resolve to a public address that is on none of the host's interfaces.
        resolved.add(InetAddress.getByName(host.address()));
      }
      String anyIpv4 = "0".repeat(8);
      String anyIpv6 = "0".repeat(32);
      return Stream.concat(
              resolved.stream().flatMap(AttachedServer::toProcNetHex), Stream.of(anyIpv4, anyIpv6))
          .toList();
    } catch (UnknownHostException e) {
      throw new FaultNotInjected(host.name() + ": the address " + hostName + " is unknown", e);
    }
  }

  /** Formats an address as in /proc/net/tcp. For IPv4, also returns the IPv4-mapped IPv6 form. */
  private static Stream<String> toProcNetHex(InetAddress address) {
    ByteBuffer words = ByteBuffer.wrap(address.getAddress()).order(ByteOrder.LITTLE_ENDIAN);
    StringBuilder hex = new StringBuilder();
    while (words.hasRemaining()) {
      hex.append("%08X".formatted(words.getInt()));
    }
    boolean isIpv4 = words.capacity() == Integer.BYTES;
    return isIpv4
        ? Stream.of(hex.toString(), "0000000000000000FFFF0000" + hex)
        : Stream.of(hex.toString());
  }
}
