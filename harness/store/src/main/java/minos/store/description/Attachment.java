package minos.store.description;

import java.util.List;

/** The location of a role's already running servers. */
public sealed interface Attachment {
  int count();

  /**
   * The address of a running server.
   *
   * @param port the port for clients
   */
  record Address(String host, int port) {}

  record Addresses(List<Address> all) implements Attachment {
    @Override
    public int count() {
      return all.size();
    }
  }

  /**
   * Kubernetes pods, chosen by a selector.
   *
   * @param namespace empty for the namespace of the current context
   * @param count how many pods the selector must match, so that a wrong selector affects no other
   *     pods
   */
  record SelectedPods(String namespace, String selector, int count) implements Attachment {}
}
