package minos.docker.network;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * An IPv4 CIDR block.
 *
 * @param networkAddress the network address as an unsigned 32-bit number, host part zero
 * @param prefixLength the number of network bits, such as 24
 */
public record Subnet(long networkAddress, int prefixLength) {
  private static final int GATEWAY_OCTET = 1;
  private static final int FIRST_NODE_OCTET = 2;
  private static final int NODES_MAX = 250;
  private static final int SUBNET_COUNT = 256;
  private static final int CLUSTER_PREFIX_LENGTH = 24;

  /** Parses an IPv4 subnet such as {@code 10.1.2.0/24}; empty for anything else. */
  static Optional<Subnet> parse(String text) {
    if (!text.matches("\\d{1,3}(\\.\\d{1,3}){3}/\\d{1,2}")) {
      return Optional.empty();
    }
    int prefixLength = Math.min(32, Integer.parseInt(text.substring(text.indexOf('/') + 1)));
    return Optional.of(new Subnet(toNumber(text) & mask(prefixLength), prefixLength));
  }

  static boolean isIpv4Address(String text) {
    return parse(text + "/32").isPresent();
  }

  /**
   * Converts an address such as {@code 172.18.0.2} or {@code 172.18.0.2/16} to an unsigned 32-bit
   * number.
   */
  public static long toNumber(String address) {
    return Stream.of(address.split("[./]", -1))
        .limit(4)
        .mapToLong(Long::parseLong)
        .reduce(0, (number, octet) -> (number << 8) | octet);
  }

  /**
   * The unused /24 subnets of 10.213.0.0/16, a range that neither Docker nor common routers use by
   * default.
   */
  static List<Subnet> freeSubnets(List<Subnet> usedSubnets) {
    long rangeStart = toNumber("10.213.0.0");
    return LongStream.range(0, SUBNET_COUNT)
        .mapToObj(thirdOctet -> new Subnet(rangeStart | (thirdOctet << 8), CLUSTER_PREFIX_LENGTH))
        .filter(candidate -> usedSubnets.stream().noneMatch(candidate::overlaps))
        .toList();
  }

  boolean overlaps(Subnet other) {
    long mask = mask(Math.min(prefixLength, other.prefixLength));
    return (networkAddress & mask) == (other.networkAddress & mask);
  }

  /** The addresses of {@code count} nodes, in order; they follow the gateway's address. */
  public List<String> nodeAddresses(int count) {
    if (count > NODES_MAX) {
      throw new IllegalArgumentException(count + " nodes are too many for subnet " + this);
    }
    return Stream.iterate(FIRST_NODE_OCTET, i -> i + 1).limit(count).map(this::address).toList();
  }

  String gateway() {
    return address(GATEWAY_OCTET);
  }

  /** The gateway of the /24 subnet that contains this address. */
  public static String gatewayOf(String nodeAddress) {
    return containing(nodeAddress).gateway();
  }

  static Subnet containing(String nodeAddress) {
    return parse(nodeAddress + "/" + CLUSTER_PREFIX_LENGTH)
        .orElseThrow(() -> new IllegalArgumentException("not an IPv4 address: " + nodeAddress));
  }

  private String address(int hostNumber) {
    long address = networkAddress + hostNumber;
    return "%s.%s.%s.%s"
        .formatted(address >> 24 & 255, address >> 16 & 255, address >> 8 & 255, address & 255);
  }

  /** Parses an address without a DNS lookup, which the JDK might do. */
  public static InetAddress inetAddress(String address) {
    List<String> octets = List.of(address.split("\\.", -1));
    byte[] bytes = new byte[octets.size()];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) Integer.parseInt(octets.get(i));
    }
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("not an IPv4 address: " + address, e);
    }
  }

  private static long mask(int prefixLength) {
    return prefixLength == 0 ? 0 : (0xFFFFFFFFL << (32 - prefixLength)) & 0xFFFFFFFFL;
  }

  @Override
  public String toString() {
    return address(0) + "/" + prefixLength;
  }
}
