description: redis-sentinel.yaml
promise: with an append-only file, writes survive a restart of the master
needs-containers: true
versions:
  7.0.15-volatile: {variables: {appendonly: "no"}}
  7.0.15: {}
bugs:
  - version: 7.0.15-volatile
    violation: a master without persistence restarts empty before Sentinel notices, and all data is lost
    shows: [stale read, lost write, lost update, reads that exclude each other, no order]
    report: https://redis.io/docs/latest/operate/oss_and_stack/management/replication/
    run: {nodes: 3, faults: kill-leader@redis, fault-interval: 3s, time: 20s, rate: 40}
    needs: kill
    clean: {version: 7.0.15}
