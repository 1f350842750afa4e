description: mongodb.yaml
promise: linearizability with the concerns "majority" and "linearizable"
versions:
  8.0.23-w1: {variables: {concern: "1"}}
  8.0.23: {conda: [mongodb=8.0.23, pymongo=4.18.2]}
bugs:
  - version: 8.0.23-w1
    violation: with the write concern 1, a primary that is cut off acknowledges writes, which are rolled back
    shows: [stale read, lost write, lost update, reads that exclude each other, no order]
    report: https://www.mongodb.com/docs/manual/core/replica-set-rollbacks/
    run: {nodes: 3, faults: partition-leader, fault-interval: 24s, time: 70s, rate: 30, set: changes-per-key=3}
    needs: partition
    clean: {version: 8.0.23}
