package minos.store.description;

import java.util.List;

/** Where the servers of a role are running already. */
public sealed interface Attachment {
  int count();

  /**
   * @param port the one for clients
   */
  record Address(String host, int port) {}

  record Addresses(List<Address> all) implements Attachment {
    @Override
    public int count() {
      return all.size();
    }
  }

  /**
   * Pods of Kubernetes.
   *
   * @param namespace empty for that of the context
   * @param count how many the selector must match, so that a mistake in it hits no others
   */
  record SelectedPods(String namespace, String selector, int count) implements Attachment {}
}
