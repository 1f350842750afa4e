package minos.host.net;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;

/**
 * Sends a node one packet from this machine, where clients run; the packet counters of the node
 * then show whether a partition blocks clients.
 */
final class ClientPartitionProbe {
  private ClientPartitionProbe() {}

  /** Sends the packet; the counters of the receiver show whether it arrived. */
  static void to(String address, int port) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.send(new DatagramPacket(new byte[] {'m'}, 1, InetAddress.getByName(address), port));
    } catch (IOException e) {
      // It has not arrived, so nothing is proven.
    }
  }
}
