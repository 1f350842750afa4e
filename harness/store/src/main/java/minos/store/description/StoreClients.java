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
import minos.store.request.KeysInValues;
import minos.store.request.RequestDescription;
import minos.store.request.RequestTemplate;
import minos.store.request.StoreOperations;

/**
 * How operations reach a described store: in one of three ways.
 *
 * @param calls requests by operation; empty if there is a client
 * @param program client program for the operations, if there is one
 * @param driver client of Minos for the store's protocol, if the file names one
 * @param ownWorkloads those that the description defines
 * @param state asks a node for its own state, beside any kind of client
 */
public record StoreClients(
    Map<String, RequestDescription> calls,
    Optional<ClientProgramDescription> program,
    Optional<BuiltInClientDescription> driver,
    ConnectionSettings connection,
    List<Workload> ownWorkloads,
    Optional<RequestDescription> state) {
  public StateRequest stateRequest() {
    return state
        .map(call -> call.request().sends("key") ? StateRequest.BY_KEY : StateRequest.WHOLE)
        .orElse(StateRequest.NONE);
  }

  /** Whether it has this operation on a register. */
  public boolean hasOnRegister(String f) {
    return supports(new Op(0, 0, 0, Op.Type.INVOKE, f, 0L, null, Map.of()));
  }

  /** The operations that the description names. */
  public Set<String> operations() {
    return driver
        .map(BuiltInClientDescription::operations)
        .or(() -> program.map(ClientProgramDescription::operations))
        .orElse(calls.keySet());
  }

  boolean supports(Op op) {
    String name = StoreOperations.name(op);
    return driver
        .map(it -> it.supports(StoreOperations.object(op), name))
        .orElseGet(() -> operations().contains(name));
  }

  /**
   * @throws IllegalArgumentException if the description has none for this operation
   */
  public RequestDescription call(Op op) {
    return (op.f().equals(Client.STATE)
            ? state
            : Optional.ofNullable(calls.get(StoreOperations.name(op))))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the description has no request for '%s'; add it below 'operations'"
                    .formatted(op.f())));
  }

  /** Why the store would not get the keys that Minos chooses for an operation; else empty. */
  Optional<String> whyWithoutKey(Op op) {
    if (driver.isPresent() || op.f().equals(Client.STATE)) {
      return Optional
          .empty(); // All keys of a driver have the prefix of the run; a state is only read.
    }
    String name = StoreOperations.name(op);
    Object key = op.key();
    if (key != null && !(key instanceof Long || key instanceof String)) {
      return Optional.of("the key of '%s' is neither a whole number nor a text".formatted(name));
    }
    boolean isInValue = KeysInValues.areIn(op);
    RequestDescription call = calls.get(name);
    if (call == null) {
      // A program expects no key for such an operation, and would ignore the one that it gets.
      return key != null || isInValue || KeysInValues.readsAllAccounts(op)
          ? Optional.empty()
          : Optional.of("the operation '%s' has no key".formatted(name));
    }
    String needed = isInValue ? "value" : "key";
    // A read may also ask for all objects from the first key of the run on.
    return call.request().sends(needed) || (name.equals("read") && call.request().sends("key"))
        ? Optional.empty()
        : Optional.of("the request '%s' has no {%s}".formatted(name, needed));
  }

  /** Whether they can pipeline; a client program can, since each operation has an id. */
  public boolean pipelineRequests() {
    return program.isPresent()
        || driver.filter(it -> it.protocol().pipelinesRequests()).isPresent();
  }

  /** Whether each client, or each operation, is a program of its own. */
  public boolean arePrograms() {
    return program.isPresent()
        || calls.values().stream()
            .anyMatch(call -> call.request() instanceof RequestTemplate.Command);
  }
}
