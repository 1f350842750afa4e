package minos.kubernetes;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import minos.cluster.FaultNotInjected;
import minos.time.Polling;

/** Provides the pods of a cluster. Failures of kubectl or a pod throw {@link FaultNotInjected}. */
interface PodSource extends AutoCloseable {
  /** Long enough to pull a large image. */
  Duration START_TIMEOUT = Duration.ofMinutes(5);

  /**
   * A pod that is ready for use.
   *
   * @param toolsContainer the running container in which Minos runs its scripts
   * @param serviceIps the cluster addresses of the services that select only this pod
   */
  record ReadyPod(PodStatus status, String toolsContainer, List<String> serviceIps) {}

  Kubectl kubectl();

  /** Provides a new pod for each given node, in the same order. None of them may have a pod yet. */
  List<ReadyPod> providePods(List<String> nodes) throws FaultNotInjected;

  /** Why pods cannot be deleted safely; empty if they can. */
  Optional<String> whyNotDeletable();

  /** Notes to show the user at startup, one line each. */
  default List<String> remarks() {
    return List.of();
  }

  /**
   * Waits until the given containers are running in each pod. Returns the statuses in the order of
   * {@code pods}.
   *
   * @param isCheckedContainer selects, by name, the containers whose failure aborts the wait
   */
  default List<PodStatus> awaitRunning(
      String selector,
      List<String> pods,
      List<String> containers,
      Predicate<String> isCheckedContainer)
      throws FaultNotInjected {
    Map<String, PodStatus> statuses = new HashMap<>();
    Predicate<String> isPending =
        name ->
            !statuses.containsKey(name)
                || !statuses.get(name).isUp()
                || !statuses.get(name).runningContainers().containsAll(containers);
    boolean areUp =
        Polling.untilWithLongPauses(
            START_TIMEOUT,
            () -> {
              for (PodStatus pod : PodStatus.list(kubectl(), selector)) {
                statuses.put(pod.name(), pod);
                Optional<String> failure = pod.failure(isCheckedContainer);
                if (failure.isPresent() && pods.contains(pod.name())) {
                  throw new FaultNotInjected(failure.get());
                }
              }
              return pods.stream().noneMatch(isPending);
            });
    if (!areUp) {
      String pendingPod = pods.stream().filter(isPending).findFirst().orElseThrow();
      PodStatus status = statuses.get(pendingPod);
      String reason = status == null ? "pod " + pendingPod + " is gone" : status.pendingReason();
      throw new FaultNotInjected(reason + ", after " + START_TIMEOUT.toMinutes() + " minutes");
    }
    return pods.stream().map(name -> Objects.requireNonNull(statuses.get(name))).toList();
  }

  @Override
  void close();
}
