package minos.suite;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/**
 * A Kubernetes Indexed Job that runs a suite: each pod runs one shard, and its exit code decides
 * whether Kubernetes retries it. See <a
 * href="https://kubernetes.io/docs/concepts/workloads/controllers/job/">the Kubernetes
 * documentation</a>.
 *
 * @param suite the name of the suite
 * @param pods the number of pods and shards
 * @param podCommand the command of each pod, without {@code --results}
 * @param finalExitCodes the exit codes that are never retried
 * @param casesNeedingDocker how many cases need a Docker engine
 */
public record KubernetesJob(
    String suite,
    int pods,
    List<String> podCommand,
    List<Integer> finalExitCodes,
    long casesNeedingDocker) {
  private static final int NAME_LENGTH_MAX = 50;

  /** The manifest for {@code kubectl apply}. In the template, {@code %2$d} is {@link #pods}. */
  public String yaml() {
    return """
    # %s in %d pods, each a shard, for Kubernetes 1.33 or later. When all have ended:
    #   minos merge /results/shard-*
    # image: Minos itself, see docs/install.md
    # minos-results: a claim that all pods may write to (ReadWriteMany if they are on several nodes)
    %sapiVersion: batch/v1
    kind: Job
    metadata:
      name: %s
    spec:
      completionMode: Indexed
      completions: %2$d
      parallelism: %2$d
      backoffLimitPerIndex: 2
      podFailurePolicy:
        rules:
          # A verdict is final: a violation is never retried.
          - action: FailIndex
            onExitCodes: { containerName: minos, operator: In, values: %s }
          # A drained machine says nothing about the suite: the pod is replaced.
          - action: Ignore
            onPodConditions:
              - { type: DisruptionTarget, status: "True" }
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: minos
              image: minos
              command: [%s]
              env:
                - { name: MINOS_SHARD_COUNT, value: "%2$d" }
              resources:
                # Less than the limits, since a machine keeps a part of its capacity for itself.
                requests: { cpu: "1", memory: 2Gi }
                limits: { cpu: "2", memory: 4Gi }
              volumeMounts:
                - { name: results, mountPath: /results }
          volumes:
            - name: results
              persistentVolumeClaim: { claimName: minos-results }
    """
        .formatted(suite, pods, dockerNote(), jobName(), finalExitCodes, quotedArguments());
  }

  private String dockerNote() {
    return casesNeedingDocker == 0
        ? ""
        : "# %,d cases need a Docker engine, which a pod does not have: add one and set DOCKER_HOST, or use --in kubernetes\n"
            .formatted(casesNeedingDocker);
  }

  private String jobName() {
    String name = "minos-" + suite.toLowerCase(Locale.ROOT).replace('_', '-');
    return name.substring(0, Math.min(NAME_LENGTH_MAX, name.length())).replaceFirst("-+$", "");
  }

  /** The pod's command as JSON strings. Doubles each $, since Kubernetes expands $(...). */
  private String quotedArguments() {
    Stream<String> escapedArguments =
        podCommand.stream().map(argument -> argument.replace("$", "$$"));
    return Stream.concat(
            escapedArguments, Stream.of("--results", "/results/shard-$(JOB_COMPLETION_INDEX)"))
        .map(argument -> new StringNode(argument).toString())
        .collect(Collectors.joining(", "));
  }
}
