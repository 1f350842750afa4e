description: jgroups-raft.yaml
promise: linearizability
versions:
  1.0.10: {maven: ["org.jgroups:jgroups-raft:1.0.10.Final@jar", "org.jgroups:jgroups:5.2.3.Final@jar"], variables: {read: read, resend-millis: 1000}}
  1.0.11: {maven: ["org.jgroups:jgroups-raft:1.0.11.Final@jar", "org.jgroups:jgroups:5.2.14.Final@jar"], variables: {read: read, resend-millis: 1000}}
  1.0.12: {maven: ["org.jgroups:jgroups-raft:1.0.12.Final@jar", "org.jgroups:jgroups:5.3.0.Final@jar"]}
  1.0.13: {maven: ["org.jgroups:jgroups-raft:1.0.13.Final@jar", "org.jgroups:jgroups:5.3.4.Final@jar"]}
  1.1.0: {maven: ["org.jgroups:jgroups-raft:1.1.0.Final"]}
  1.1.4: {maven: ["org.jgroups:jgroups-raft:1.1.4.Final"]}
bugs:
  - version: 1.0.10
    violation: reads return old values, even without a fault
    shows: [stale read, reads that exclude each other, no order]
    fixed: 1.0.11
    report: https://github.com/jgroups-extras/jgroups-raft/issues/208
    run: {nodes: 3, workload: read-write, faults: none, time: 10s, rate: 60}
    clean: {version: 1.0.11}
