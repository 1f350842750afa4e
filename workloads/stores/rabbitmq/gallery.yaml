description: rabbitmq.yaml
promise: a quorum queue delivers each confirmed message at least once
needs-containers: true
versions:
  3.10.8-mirrored: {variables: {queue: classic, healing: autoheal}}
  3.10.8: {conda: pika=1.3.1}
bugs:
  - version: 3.10.8-mirrored
    violation: a mirrored queue loses confirmed messages after a partition
    shows: [miscount]
    report: https://aphyr.com/posts/315-jepsen-rabbitmq
    run: {workload: queue, nodes: 3, faults: partition-one, fault-interval: 15s, time: 60s, rate: 30}
    needs: partition
    clean: {version: 3.10.8}
