package minos.store.description;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.cluster.Client;
import minos.cluster.StateRequest;
import minos.history.Op;
import minos.run.Workload;
import minos.store.http.ConnectionSettings;
import minos.store.request.EmbeddedKeys;
import minos.store.request.RequestDescription;
import minos.store.request.RequestTemplate;
import minos.store.request.StoreOperations;

/**
 * How operations reach a described store: by requests, a client program, or a built-in client.
 *
 * @param requests the request for each operation; empty with a client program or built-in client
 * @param program the client program, if there is one
 * @param driver the built-in client for the store's protocol, if the file names one
 * @param customWorkloads the workloads that the description defines
 * @param stateRequest the request that asks a node for its own state; works with any kind of client
 */
public record StoreClients(
    Map<String, RequestDescription> requests,
    Optional<ClientProgramDescription> program,
    Optional<BuiltInClientDescription> driver,
    ConnectionSettings connection,
    List<Workload> customWorkloads,
    Optional<RequestDescription> stateRequest) {
  public StateRequest stateRequestKind() {
    return stateRequest
        .map(description ->
            description.request().sendsArgument("key") ? StateRequest.BY_KEY : StateRequest.WHOLE)
        .orElse(StateRequest.NONE);
  }

  /** Whether the store supports this operation on a register. */
  public boolean supportsOnRegister(String f) {
    return supports(StoreOperations.withoutArgument(f, /* key= */ 0L));
  }

  /** The operations that the description names. */
  public Set<String> operations() {
    return driver
        .map(BuiltInClientDescription::operations)
        .or(() -> program.map(ClientProgramDescription::operations))
        .orElse(requests.keySet());
  }

  boolean supports(Op op) {
    String name = StoreOperations.operationName(op);
    return driver
        .map(it -> it.supports(StoreOperations.objectKind(op), name))
        .orElseGet(() -> operations().contains(name));
  }

  /**
   * Returns the request for an operation.
   *
   * @throws IllegalArgumentException if the description defines none
   */
  public RequestDescription requestFor(Op op) {
    RequestDescription request =
        op.f().equals(Client.STATE)
            ? stateRequest.orElse(null)
            : requests.get(StoreOperations.operationName(op));
    if (request == null) {
      throw new IllegalArgumentException(
          "the description has no request for '%s'; add it below 'operations'".formatted(op.f()));
    }
    return request;
  }

  /**
   * Why the operation's keys do not reach the store; empty if they do. They must reach a store that
   * is already running, since Minos rewrites them to stay away from its existing data.
   */
  Optional<String> whyKeyNotSent(Op op) {
    if (driver.isPresent() || op.f().equals(Client.STATE)) {
      // Built-in clients prefix all keys, and the state request is read-only.
      return Optional.empty();
    }
    String name = StoreOperations.operationName(op);
    Object key = op.key();
    if (key != null && !(key instanceof Long || key instanceof String)) {
      return Optional.of("the key of '%s' is neither an integer nor a string".formatted(name));
    }
    boolean hasKeysInValue = EmbeddedKeys.hasKeysInValue(op);
    RequestDescription description = requests.get(name);
    if (description == null) {
      // A client program performs the operation, and would ignore a key that Minos has added.
      boolean hasKey = key != null || hasKeysInValue || EmbeddedKeys.readsAllAccounts(op);
      return hasKey
          ? Optional.empty()
          : Optional.of("the operation '%s' has no key".formatted(name));
    }
    String placeholder = hasKeysInValue ? "value" : "key";
    // A read may also be a range scan from the run's first key.
    boolean isKeyedRead = name.equals("read") && description.request().sendsArgument("key");
    return description.request().sendsArgument(placeholder) || isKeyedRead
        ? Optional.empty()
        : Optional.of("the request '%s' has no {%s}".formatted(name, placeholder));
  }

  /**
   * Whether the clients can pipeline requests; a client program can, since each operation has an
   * id.
   */
  public boolean canPipeline() {
    return program.isPresent()
        || driver.filter(it -> it.protocol().pipelinesRequests()).isPresent();
  }

  /** Whether each client, or each operation, is a separate process. */
  public boolean spawnsProcesses() {
    return program.isPresent()
        || requests.values().stream()
            .anyMatch(description -> description.request() instanceof RequestTemplate.Command);
  }
}
