description: patroni.yaml
promise: acknowledged transactions survive a failover, in the synchronous mode
needs-containers: true
versions:
  3.0.2-async: {variables: {synchronous: "false"}}
  3.0.2: {maven: "org.postgresql:postgresql:42.7.13@jar"}
bugs:
  - version: 3.0.2-async
    violation: in its default mode, a leader that is cut off acknowledges transfers, which are lost in the failover
    shows: [miscount]
    report: https://patroni.readthedocs.io/en/latest/replication_modes.html
    run: {workload: bank, nodes: 3, faults: partition-leader@db, fault-interval: 35s, time: 100s, rate: 30}
    needs: partition
    clean: {version: 3.0.2}
