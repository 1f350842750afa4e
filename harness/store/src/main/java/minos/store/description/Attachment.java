package minos.store.description;

import java.util.List;

/** Where to find a role's servers if they are already running, so Minos only attaches to them. */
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
   * @param count the expected number of pods, as a guard against a wrong selector
   */
  record SelectedPods(String namespace, String selector, int count) implements Attachment {}
}
