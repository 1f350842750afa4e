description: MicroRaftSimulation.java
promise: linearizability
versions:
  0.5: {maven: ["io.microraft:microraft:0.5@jar"]}
  0.7: {maven: ["io.microraft:microraft:0.7@jar"]}
  0.9: {maven: ["io.microraft:microraft:0.9@jar"]}
bugs:
  - version: 0.5
    violation: a leader that only a learner answers returns old values
    shows: [stale read, reads that exclude each other, no order]
    needs: [partition]
    fixed: 0.7
    report: https://github.com/MicroRaft/MicroRaft/commit/c76834251fc2c856f0abc126b777cc8a2bab0072
    run: {in: sim, nodes: 4, faults: partition-halves, time: 60s}
    attempts: 20
    clean: {version: 0.9}
    quick: true
  - version: 0.7
    violation: a former leader with a snapshot never catches up
    shows: [failed check of invariants]
    needs: [partition]
    fixed: 0.8
    report: https://github.com/MicroRaft/MicroRaft/pull/54
    # It shows only if the load ends soon after the partition, which few seeds do.
    run: {in: sim, nodes: 3, faults: partition-leader, time: 10s, seed: 31}
    attempts: 1
    clean: {version: 0.9}
