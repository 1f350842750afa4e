# During a partition, each side has all queues, and clients of both take the same elements. Clients do
# not retry, and a request without an answer is of unknown outcome.
description: hazelcast-queue.yaml
promise: first in, first out; each element is taken once
versions:
  3.8.3: {maven: "com.hazelcast:hazelcast:3.8.3"}
bugs:
  - version: 3.8.3
    violation: after a partition, a queue gives out an element twice, or answers that it is empty when it is not
    shows: [taken twice, an empty queue that was not, wrong order, no order]
    report: https://jepsen.io/analyses/hazelcast-3-8-3
    run: {workload: queue, nodes: 3, faults: partition-halves, time: 40s, rate: 60}
    needs: partition
    clean: {run: {faults: none, time: 20s}}
