description: redis.yaml
promise: "none: replicas follow later"
versions:
  7.0.15: {debian: [redis-server, redis-sentinel], release: bookworm}
  8.8.0: {conda: redis-server=8.8.0}
bugs:
  - version: 7.0.15
    violation: acknowledged writes are lost after a failover
    shows: [stale read, lost write, lost update, reads that exclude each other, no order]
    report: https://aphyr.com/posts/283-jepsen-redis
    run: {nodes: 3, faults: partition-leader@redis, fault-interval: 24s, time: 70s, rate: 40}
    needs: partition
    clean: {run: {faults: none, time: 20s}}
