package minos.node.net;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import minos.client.ClientRequest;
import minos.client.ClusterAdminRequest;
import minos.raft.Member;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.wire.Frame;
import org.jspecify.annotations.Nullable;

/**
 * The outbound links to other members. A non-member that needs a reply also gets a link, until the
 * next membership change.
 *
 * <p>Each connection attempt looks up the peer's address again. It uses the first of these sources
 * that has one: the local configuration (which operators update), the membership, or the hello
 * frame that the peer sent when it connected.
 *
 * <p>Thread-safe, except for {@link #send} and {@link #membershipChanged}.
 */
public final class PeerLinks {
  private final Frame.Caller self;
  private final Map<NodeId, HostPort> configAddresses;
  private final NetworkResources network;
  private final Consumer<String> log;
  private final Map<NodeId, HostPort> memberAddresses = new ConcurrentHashMap<>();
  private final Map<NodeId, HostPort> helloAddresses = new ConcurrentHashMap<>();
  private final Map<NodeId, OutboundPeerLink> links = new ConcurrentSkipListMap<>();
  private boolean closed;

  /**
   * Creates an empty set of links.
   *
   * @param configAddresses the addresses in this server's configuration
   */
  public PeerLinks(
      Frame.Caller self,
      Map<NodeId, HostPort> configAddresses,
      NetworkResources network,
      Consumer<String> log) {
    this.self = self;
    this.configAddresses = Map.copyOf(configAddresses);
    this.network = network;
    this.log = log;
  }

  /** Describes an invalid address in a membership change; empty if all addresses are valid. */
  public static Optional<String> findAddressError(ClientRequest request) {
    if (request
        instanceof ClientRequest.Administer(long id, ClusterAdminRequest.Change(var change))) {
      for (Map<NodeId, String> joining : List.of(change.voters(), change.learners())) {
        for (Map.Entry<NodeId, String> server : joining.entrySet()) {
          try {
            HostPort ignored = HostPort.parse(server.getValue());
          } catch (IllegalArgumentException e) {
            return Optional.of("invalid address of " + server.getKey() + ": " + e.getMessage());
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Sends a message without blocking, best effort. */
  public void send(NodeId to, Message message) {
    OutboundPeerLink link = links.get(to);
    if (link == null) {
      link = openIfPossible(to);
    }
    if (link != null) {
      link.send(message);
    }
  }

  /** Records the address of a server that has connected. */
  public void peerConnected(Frame.Caller caller) {
    parseAddress(caller.id(), caller.address())
        .ifPresent(it -> helloAddresses.put(caller.id(), it));
  }

  /** Opens links to the members, and closes all others. */
  public void membershipChanged(Membership membership) {
    for (Map.Entry<NodeId, Member> member : membership.members().entrySet()) {
      NodeId id = member.getKey();
      if (!member.getValue().address().isEmpty()) {
        parseAddress(id, member.getValue().address()).ifPresent(it -> memberAddresses.put(id, it));
      }
      if (!id.equals(self.id()) && !links.containsKey(id)) {
        openOrWarn(id);
      }
    }
    closeLinksToNonMembers(membership);
  }

  private void openOrWarn(NodeId id) {
    OutboundPeerLink link = openIfPossible(id);
    if (link == null) {
      log.accept("the address of " + id + " is unknown; add it to --peers");
    }
  }

  private void closeLinksToNonMembers(Membership membership) {
    for (NodeId peer : List.copyOf(links.keySet())) {
      if (!membership.members().containsKey(peer)) {
        Optional.ofNullable(links.remove(peer)).ifPresent(OutboundPeerLink::closeAsync);
      }
    }
  }

  private Optional<HostPort> parseAddress(NodeId id, String text) {
    try {
      return Optional.of(HostPort.parse(text));
    } catch (IllegalArgumentException e) {
      log.accept("invalid address of " + id + ": " + e.getMessage());
      return Optional.empty();
    }
  }

  private synchronized @Nullable OutboundPeerLink openIfPossible(NodeId peer) {
    if (closed || addressOf(peer).isEmpty()) {
      return null;
    }
    OutboundPeerLink link =
        new OutboundPeerLink(self, peer, () -> addressOf(peer).orElseThrow(), network, log);
    links.put(peer, link);
    link.start();
    return link;
  }

  /** The address of a server, if known. */
  public Optional<HostPort> addressOf(NodeId peer) {
    return Optional.ofNullable(configAddresses.get(peer))
        .or(() -> Optional.ofNullable(memberAddresses.get(peer)))
        .or(() -> Optional.ofNullable(helloAddresses.get(peer)));
  }

  /** The open links. */
  public Map<NodeId, OutboundPeerLink> links() {
    return Collections.unmodifiableMap(links);
  }

  /** Ends all links and opens no more. */
  public void close() throws InterruptedException {
    synchronized (this) {
      closed = true;
    }
    for (OutboundPeerLink link : links.values()) {
      link.close();
    }
  }
}
