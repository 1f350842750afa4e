description: hazelcast.yaml
promise: atomic counters
versions:
  3.8.3: {maven: "com.hazelcast:hazelcast:3.8.3"}
  5.3.8: {maven: "com.hazelcast:hazelcast:5.3.8"}
bugs:
  - version: 3.8.3
    violation: counters return old values during a partition, and lose acknowledged writes after it
    # Hazelcast repeats a call without an answer: a compare-and-set that took effect then answers false, a dirty read.
    shows: [stale read, lost write, lost update, reads that exclude each other, no order, dirty read]
    fixed: "4.0"
    report: https://jepsen.io/analyses/hazelcast-3-8-3
    # The cluster splits after 4 to 5 s without heartbeats. Clients that got no answer before have to come back until the partition ends.
    run: {nodes: 3, faults: partition-halves, fault-interval: 20s, time: 30s, rate: 80, set: reads-per-node=3}
    needs: partition
    clean: {version: 5.3.8}
