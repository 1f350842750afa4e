package minos.store.description;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.store.request.RequestDescription;
import minos.store.request.RequestDescription.ValueLocator;

/**
 * A request that sets the cluster up.
 *
 * @param location file and line, for messages
 * @param beforeRole the role whose start waits for the step; empty if it runs when all are ready
 * @param request if this is a command, it consists of a single shell script
 * @param keptValues where the answer has the values that later steps and requests need, by name
 * @param retryTimeout how long the request is retried until it succeeds; zero for one attempt
 * @param workloads those that need the step; empty for all
 */
public record SetupStep(
    String location,
    String role,
    Scope scope,
    Optional<String> beforeRole,
    RequestDescription request,
    Map<String, ValueLocator> keptValues,
    Duration retryTimeout,
    List<String> workloads) {

  /** Which servers of the role get the request. */
  public enum Scope {
    FIRST_SERVER,
    EACH_SERVER,
    /** Each server, and again whenever it has restarted. */
    EACH_START
  }

  /** Whether the step runs before this workload; "" stands for all workloads at once. */
  public boolean isFor(String workload) {
    return workloads.isEmpty() || workload.isEmpty() || workloads.contains(workload);
  }
}
