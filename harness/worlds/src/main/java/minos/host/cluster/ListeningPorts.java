package minos.host.cluster;

import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The ports on which a server actually listens.
 *
 * @param addressesByPort the bound addresses of each port, such as {@code 127.0.0.1}, or {@link
 *     #ANY_ADDRESS} for all
 */
public record ListeningPorts(SortedMap<Integer, Set<String>> addressesByPort) {
  static final String ANY_ADDRESS = "0.0.0.0";

  public boolean accepts(String address, int port) {
    Set<String> boundAddresses = addressesByPort.getOrDefault(port, Set.of());
    return boundAddresses.contains(ANY_ADDRESS) || boundAddresses.contains(address);
  }

  /**
   * Lists the addresses and ports, such as {@code 127.0.0.1:8080, 9090}; empty if the server
   * listens nowhere.
   */
  @Override
  public String toString() {
    return addressesByPort.entrySet().stream()
        .flatMap(entry ->
            entry.getValue().stream().sorted().map(address -> format(address, entry.getKey())))
        .collect(Collectors.joining(", "));
  }

  private static String format(String address, int port) {
    return address.equals(ANY_ADDRESS) ? String.valueOf(port) : address + ":" + port;
  }
}
