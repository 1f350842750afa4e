suite: bug-scripts
about: >
  Runs the script of each published bug against the affected version, which must fail, and the fixed one, which must pass.

retries: 2
defaults: { in: process, nodes: 3, time: 20s, set: changes-per-key=3, check-nodes: true }

scenarios:
  - { name: "ZOOKEEPER-2307, affected", system: zookeeper@3.5.4-beta, fault-script: ../workloads/stores/zookeeper/bug-2307.json, expect: invalid, attempts: 3 }
  - { name: "ZOOKEEPER-2307, fixed", system: zookeeper@3.5.8, fault-script: ../workloads/stores/zookeeper/bug-2307.json }
  - { name: "ZOOKEEPER-2418, affected", system: zookeeper@3.5.4-beta, fault-script: ../workloads/stores/zookeeper/bug-2418.json, nodes: 5, time: 30s, rate: 150, expect: invalid, attempts: 3 }
  - { name: "ZOOKEEPER-2418, fixed", system: zookeeper@3.6.0, fault-script: ../workloads/stores/zookeeper/bug-2418.json, nodes: 5, time: 30s, rate: 150 }
  - { name: "ZOOKEEPER-2872, affected", system: zookeeper@3.5.4-beta, fault-script: ../workloads/stores/zookeeper/bug-2872.json, expect: invalid, attempts: 3 }
  - { name: "ZOOKEEPER-2872, fixed", system: zookeeper@3.6.0, fault-script: ../workloads/stores/zookeeper/bug-2872.json }
  - { name: "ZOOKEEPER-4269, affected", system: zookeeper@3.6.2, fault-script: ../workloads/stores/zookeeper/bug-4269.json, expect: invalid, attempts: 3 }
  - { name: "ZOOKEEPER-4269, fixed", system: zookeeper@3.6.3, fault-script: ../workloads/stores/zookeeper/bug-4269.json }
  - { name: "RATIS-1887, affected", system: ratis@2.5.1, fault-script: ../workloads/stores/ratis/bug-1887.json, set: "changes-per-key=3,ballast=8k", expect: invalid, attempts: 3 }
  - { name: "RATIS-1887, fixed", system: ratis@3.0.0, fault-script: ../workloads/stores/ratis/bug-1887.json, set: "changes-per-key=3,ballast=8k" }
  - { name: "RATIS-1995, affected", system: ratis@3.1.0, fault-script: ../workloads/stores/ratis/bug-1995.json, expect: invalid, attempts: 3 }
  - { name: "RATIS-1995, fixed", system: ratis@3.2.0, fault-script: ../workloads/stores/ratis/bug-1995.json }
  - { name: "SOFAJRaft 480, affected", system: sofa-jraft@1.3.2, fault-script: ../workloads/stores/sofa-jraft/bug-480.json, expect: invalid, attempts: 3 }
  - { name: "SOFAJRaft 480, fixed", system: sofa-jraft@1.3.3, fault-script: ../workloads/stores/sofa-jraft/bug-480.json }
  - { name: "SOFAJRaft 605, affected", system: sofa-jraft@1.3.7, fault-script: ../workloads/stores/sofa-jraft/bug-605.json, time: 33s, recovery: 30s, expect: invalid, attempts: 3 }
  - { name: "SOFAJRaft 605, fixed", system: sofa-jraft@1.3.8, fault-script: ../workloads/stores/sofa-jraft/bug-605.json, time: 33s, recovery: 30s }
  - { name: "jgroups-raft e63f4b0, affected", system: jgroups-raft@1.0.12, fault-script: ../workloads/stores/jgroups-raft/bug-e63f4b0.json, workload: read-write, nodes: 5, time: 70s, rate: 10, recovery: 30s, expect: invalid, attempts: 3 }
  - { name: "jgroups-raft e63f4b0, fixed", system: jgroups-raft@1.0.13, fault-script: ../workloads/stores/jgroups-raft/bug-e63f4b0.json, workload: read-write, nodes: 5, time: 70s, rate: 10, recovery: 30s }
  - { name: "jgroups-raft 251, affected", system: jgroups-raft@1.0.12, fault-script: ../workloads/stores/jgroups-raft/bug-251.json, workload: read-write, nodes: 5, time: 45s, rate: 10, expect: invalid, attempts: 3 }
  - { name: "jgroups-raft 251, fixed", system: jgroups-raft@1.0.13, fault-script: ../workloads/stores/jgroups-raft/bug-251.json, workload: read-write, nodes: 5, time: 45s, rate: 10 }
