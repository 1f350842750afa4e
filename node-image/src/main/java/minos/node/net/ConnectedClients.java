package minos.node.net;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/**
 * All connected clients. They share a limited number of connections and a limited amount of memory.
 * If the connections run out, the client that was idle for longest is disconnected; if the memory
 * runs out, the one that uses most.
 */
public final class ConnectedClients {
  /**
   * The maximum memory for long frames that are being received and responses that are being sent.
   */
  private static final long MAX_BYTES = 64L << 20;

  private final int places;

  private final Set<ClientConnection> connected = ConcurrentHashMap.newKeySet();
  private final AtomicLong held = new AtomicLong();

  ConnectedClients(int places) {
    this.places = places;
  }

  void enter(ClientConnection client) {
    connected.add(client);
    if (connected.size() > places) {
      lowest(ClientConnection::lastAsked).ifPresent(this::expel);
    }
  }

  void leave(ClientConnection client) {
    connected.remove(client);
    held.addAndGet(-client.forgetHeld());
  }

  /**
   * @return false if this client was disconnected
   */
  boolean take(ClientConnection client, long bytes) {
    if (!client.hold(bytes)) {
      return false;
    }
    boolean stays = true;
    long now = held.addAndGet(bytes);
    while (now > MAX_BYTES) {
      Optional<ClientConnection> holdsMost = lowest(one -> -one.held());
      if (holdsMost.isEmpty()) {
        return stays;
      }
      stays = stays && holdsMost.get() != client;
      expel(holdsMost.get());
      now = held.get();
    }
    return stays;
  }

  void giveBack(ClientConnection client, long bytes) {
    if (client.hold(-bytes)) {
      held.addAndGet(-bytes);
    }
  }

  public int count() {
    return connected.size();
  }

  /** The memory that requests and responses of clients use. */
  public long heldBytes() {
    return held.get();
  }

  /** Whether all responses so far have been passed to the kernel. */
  public boolean haveTheirAnswers() {
    return connected.stream().allMatch(client -> client.held() == 0);
  }

  void closeAll() {
    connected.forEach(ClientConnection::close);
  }

  private void expel(ClientConnection client) {
    leave(client);
    client.close();
  }

  private Optional<ClientConnection> lowest(ToLongFunction<ClientConnection> key) {
    return connected.stream().min(Comparator.comparingLong(key));
  }
}
