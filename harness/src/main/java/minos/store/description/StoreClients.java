package minos.store.description;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.store.request.RequestDescription;
import minos.store.request.RequestTemplate;
import minos.store.request.StoreOperation;

/**
 * How operations reach a described store: in one of three ways.
 *
 * @param calls requests by operation; empty if there is a client
 * @param program client program for the operations, if there is one
 * @param driver client of Minos for the store's protocol, if the file names one
 */
public record StoreClients(
    Map<StoreOperation, RequestDescription> calls,
    Optional<ClientProgramDescription> program,
    Optional<BuiltInClientDescription> driver) {

  public Set<StoreOperation> operations() {
    return driver
        .map(BuiltInClientDescription::operations)
        .or(() -> program.map(ClientProgramDescription::operations))
        .orElse(calls.keySet());
  }

  /** Whether they can pipeline; a client program can, since each operation has an id. */
  public boolean pipelineRequests() {
    return program.isPresent()
        || driver.filter(it -> it.protocol().pipelinesRequests()).isPresent();
  }

  /** The workloads whose operations they support. */
  public List<String> workloads() {
    return driver
        .map(BuiltInClientDescription::workloads)
        .orElseGet(() -> StoreOperation.workloads(operations()));
  }

  /** Whether each client, or each operation, is a program of its own. */
  public boolean arePrograms() {
    return program.isPresent()
        || calls.values().stream()
            .anyMatch(call -> call.request() instanceof RequestTemplate.Command);
  }
}
