package minos.host.net;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.host.Host;
import minos.host.HostNode;
import minos.host.ParallelTasks;
import minos.local.CommandResult;
import minos.time.Polling;

/** A cluster's hosts, with helpers for network faults. */
record ClusterHosts(List<HostNode> nodes) {
  /** A measured round trip must take at least this share of the delay, which has jitter. */
  private static final double DELAY_SHARE_MIN = 0.8;

  /** A container counts as running for a moment after its process has ended. */
  private static final Duration EXIT_NOTICE = Duration.ofSeconds(3);

  List<Host> hosts() {
    return nodes.stream().map(HostNode::host).toList();
  }

  /** The hosts whose servers are running or paused. */
  List<Host> liveHosts() throws FaultNotInjected {
    List<Optional<Host>> hostsIfLive =
        ParallelTasks.map(
            nodes,
            FaultNotInjected.class,
            node -> node.state().isGone() ? Optional.<Host>empty() : Optional.of(node.host()));
    return hostsIfLive.stream().flatMap(Optional::stream).toList();
  }

  /**
   * Performs a step on the live hosts. A server may exit meanwhile, as after a failed write, and
   * take its container along. The step is then repeated without that host.
   */
  <R> R onLiveHosts(ParallelTasks.Work<List<Host>, R, FaultNotInjected> step)
      throws FaultNotInjected {
    for (int exits = 0; ; exits++) {
      List<Host> live = liveHosts();
      try {
        return step.apply(live);
      } catch (FaultNotInjected e) {
        if (exits == nodes.size()
            || !Polling.until(EXIT_NOTICE, () -> !liveHosts().containsAll(live))) {
          throw e;
        }
      }
    }
  }

  /**
   * Returns the named nodes' addresses besides their primary and client addresses. Omits addresses
   * shared by several nodes, such as Docker's bridge address, since they identify no node.
   */
  Set<String> secondaryAddresses(Set<String> names) {
    Map<String, Set<String>> byNode =
        hosts().stream().collect(Collectors.toMap(Host::name, Host::allAddresses));
    // Primary and client addresses are added again, so that only the others can occur once.
    List<String> usedAddresses =
        Stream.concat(
                byNode.values().stream().flatMap(Set::stream),
                hosts().stream().flatMap(host -> Stream.of(host.address(), host.clientAddress())))
            .toList();
    return names.stream()
        .flatMap(name -> byNode.getOrDefault(name, Set.of()).stream())
        .filter(address -> Collections.frequency(usedAddresses, address) == 1)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Expands a map keyed by primary address to cover each node's {@link Host#reachableAddresses}.
   */
  <V> Map<String, V> withAllAddressesAsKeys(Map<String, V> byAddress) {
    Map<String, V> values = new LinkedHashMap<>();
    for (Host host : hosts()) {
      V value = byAddress.get(host.address());
      if (value != null) {
        host.reachableAddresses().forEach(destination -> values.put(destination, value));
      }
    }
    return values;
  }

  String nameOf(String address) {
    return hosts().stream()
        .filter(host -> host.reachableAddresses().contains(address))
        .map(Host::name)
        .findFirst()
        .orElse(address);
  }

  /** Runs a script that must succeed, and returns its output. */
  static String runOrFail(Host host, String script) throws FaultNotInjected {
    CommandResult result = host.run(script);
    if (!result.succeeded()) {
      throw new FaultNotInjected(host.name() + ": iptables or tc " + result.failureMessage());
    }
    return result.output();
  }

  /** Runs a script on each of these hosts concurrently; returns the outputs in their order. */
  static List<String> runOnAll(List<Host> hosts, Function<Host, String> script)
      throws FaultNotInjected {
    return mapInParallel(hosts, host -> runOrFail(host, script.apply(host)));
  }

  /**
   * Runs a script that removes rules and then prints the remaining rules.
   *
   * @param hasLeftovers whether the output still lists a rule that should be gone
   */
  static void removeRules(Host host, String script, Predicate<String> hasLeftovers)
      throws FaultNotInjected {
    String remaining = runOrFail(host, script);
    if (hasLeftovers.test(remaining)) {
      throw new FaultNotInjected(host.name() + " still has rules of Minos: " + remaining.strip());
    }
  }

  /**
   * Measures delays from inside a host, and returns them as evidence.
   *
   * @param script prints the address of each peer and the microseconds of a round trip
   * @param expectedMillis the delay by the address of the peer
   */
  List<String> measureDelays(Host host, String script, ToLongFunction<String> expectedMillis)
      throws FaultNotInjected {
    List<String> lines = new ArrayList<>();
    for (String line : runOrFail(host, script).lines().toList()) {
      String[] fields = line.split(" ", 2);
      String peerAddress = fields[0];
      double roundTripMillis = Long.parseLong(fields[1]) / 1e3;
      if (roundTripMillis < DELAY_SHARE_MIN * expectedMillis.applyAsLong(peerAddress)) {
        throw new FaultNotInjected(
            "%s to %s: a round trip took only %.1f ms"
                .formatted(host.name(), nameOf(peerAddress), roundTripMillis));
      }
      lines.add(
          "%s to %s and back: %.1f ms"
              .formatted(host.name(), nameOf(peerAddress), roundTripMillis));
    }
    return lines;
  }

  /** Performs a task on all these hosts concurrently; returns the results in their order. */
  static <R> List<R> mapInParallel(
      List<Host> hosts, ParallelTasks.Work<Host, R, FaultNotInjected> task)
      throws FaultNotInjected {
    return ParallelTasks.map(hosts, FaultNotInjected.class, task);
  }
}
