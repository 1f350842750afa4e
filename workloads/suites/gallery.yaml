# Made from the files gallery.yaml in workloads/stores by GalleryFilesTest, with -Dfix=true.
suite: gallery
about: >
  Runs real stores in versions with a known bug, which Minos must find, and in versions without it, which must be valid.
  The packages are fetched on first use.

retries: 2
defaults: { in: process }

scenarios:
  - name: "known bug: in the mode \"stale\", servers answer with old values, even without a fault"
    system: "consul@1.7.3-stale"
    workload: read-write
    nodes: 3
    faults: none
    time: 30s
    rate: 40
    concurrency: 6
    keys: 2
    set: "reads-after-write=3"
    expect: invalid
    attempts: 3
  - name: "without the bug: in the mode \"stale\", servers answer with old values, even without a fault"
    system: "consul@1.7.3"
    workload: read-write
    nodes: 3
    faults: none
    time: 30s
    rate: 40
    concurrency: 6
    keys: 2
    set: "reads-after-write=3"
  - name: "known bug: watches miss changes, or get a progress notification too early"
    system: "etcd@3.4.23"
    workload: revisions
    nodes: 3
    faults: none
    time: 8s
    rate: 400
    expect: invalid
    attempts: 3
  - name: "without the bug: watches miss changes, or get a progress notification too early"
    system: "etcd@3.5.30"
    workload: revisions
    nodes: 3
    faults: none
    time: 8s
    rate: 400
  - name: "known bug: members answer with old values after a commit on another one, without any fault"
    system: "galera@10.11"
    workload: read-write
    nodes: 3
    faults: none
    time: 15s
    rate: 0
    keys: 2
    expect: invalid
    attempts: 3
  - name: "without the bug: members answer with old values after a commit on another one, without any fault"
    system: "galera@10.11-sync"
    workload: read-write
    nodes: 3
    faults: none
    time: 15s
    rate: 0
    keys: 2
  - name: "known bug: counters return old values during a partition, and lose acknowledged writes after it"
    system: "hazelcast@3.8.3"
    nodes: 3
    faults: partition-halves
    fault-interval: 20s
    time: 30s
    rate: 80
    set: "reads-per-node=3"
    expect: invalid
    attempts: 3
  - name: "without the bug: counters return old values during a partition, and lose acknowledged writes after it"
    system: "hazelcast@5.3.8"
    nodes: 3
    faults: partition-halves
    fault-interval: 20s
    time: 30s
    rate: 80
    set: "reads-per-node=3"
  - name: "known bug: two clients hold one lock after a partition"
    system: "hazelcast-lock@3.8.3"
    workload: mutex
    nodes: 3
    faults: partition-halves
    time: 40s
    rate: 100
    keys: 10
    expect: invalid
    attempts: 3
  - name: "without the bug: two clients hold one lock after a partition"
    system: "hazelcast-lock@5.3.8"
    workload: mutex
    nodes: 3
    faults: partition-halves
    time: 40s
    rate: 100
    keys: 3
  - name: "known bug: after a partition, a queue gives out an element twice, or answers that it is empty when it is not"
    system: "hazelcast-queue@3.8.3"
    workload: queue
    nodes: 3
    faults: partition-halves
    time: 40s
    rate: 60
    expect: invalid
    attempts: 3
  - name: "without the bug: after a partition, a queue gives out an element twice, or answers that it is empty when it is not"
    system: "hazelcast-queue@3.8.3"
    workload: queue
    nodes: 3
    faults: none
    time: 20s
    rate: 60
  - name: "known bug: reads return old values, even without a fault"
    system: "jgroups-raft@1.0.10"
    nodes: 3
    workload: read-write
    faults: none
    time: 10s
    rate: 60
    expect: invalid
    attempts: 3
  - name: "without the bug: reads return old values, even without a fault"
    system: "jgroups-raft@1.0.11"
    nodes: 3
    workload: read-write
    faults: none
    time: 10s
    rate: 60
  - name: "known bug: with acks=1, a broker that is cut off acknowledges messages, which are lost when another one takes over"
    system: "kafka@4.1.1-acks1"
    workload: kafka
    nodes: 3
    faults: "partition-one@broker"
    fault-interval: 12s
    time: 50s
    rate: 20
    concurrency: 3
    expect: invalid
    attempts: 3
  - name: "without the bug: with acks=1, a broker that is cut off acknowledges messages, which are lost when another one takes over"
    system: "kafka@4.1.1"
    workload: kafka
    nodes: 3
    faults: "partition-one@broker"
    fault-interval: 12s
    time: 50s
    rate: 20
    concurrency: 3
  - name: "known bug: transactions lose updates at the level REPEATABLE READ"
    system: "mariadb@10.11"
    nodes: 1
    workload: txn-rw-register
    faults: none
    time: 10s
    rate: 0
    expect: invalid
    attempts: 3
  - name: "without the bug: transactions lose updates at the level REPEATABLE READ"
    system: "mariadb@10.11"
    nodes: 1
    workload: txn-rw-register
    faults: none
    time: 10s
    rate: 0
    concurrency: 1
  - name: "known bug: a leader that only a learner answers returns old values"
    system: "microraft@0.5"
    in: sim
    nodes: 4
    faults: partition-halves
    time: 60s
    expect: invalid
    attempts: 20
  - name: "without the bug: a leader that only a learner answers returns old values"
    system: "microraft@0.9"
    in: sim
    nodes: 4
    faults: partition-halves
    time: 60s
  - name: "known bug: a former leader with a snapshot never catches up"
    system: "microraft@0.7"
    in: sim
    nodes: 3
    faults: partition-leader
    time: 10s
    seed: 31
    expect: invalid
    attempts: 1
  - name: "without the bug: a former leader with a snapshot never catches up"
    system: "microraft@0.9"
    in: sim
    nodes: 3
    faults: partition-leader
    time: 10s
    seed: 31
  - name: "known bug: with the write concern 1, a primary that is cut off acknowledges writes, which are rolled back"
    system: "mongodb@8.0.23-w1"
    nodes: 3
    faults: partition-leader
    fault-interval: 24s
    time: 70s
    rate: 30
    set: "changes-per-key=3"
    expect: invalid
    attempts: 3
  - name: "without the bug: with the write concern 1, a primary that is cut off acknowledges writes, which are rolled back"
    system: "mongodb@8.0.23"
    nodes: 3
    faults: partition-leader
    fault-interval: 24s
    time: 70s
    rate: 30
    set: "changes-per-key=3"
  - name: "known bug: a compare-and-set succeeds although another write came between"
    system: "nats@2.9.10"
    nodes: 3
    faults: none
    time: 20s
    rate: 0
    keys: 1
    expect: invalid
    attempts: 3
  - name: "without the bug: a compare-and-set succeeds although another write came between"
    system: "nats@2.10.27"
    nodes: 3
    faults: none
    time: 20s
    rate: 0
    keys: 1
  - name: "known bug: in its default mode, a leader that is cut off acknowledges transfers, which are lost in the failover"
    system: "patroni@3.0.2-async"
    workload: bank
    nodes: 3
    faults: "partition-leader@db"
    fault-interval: 35s
    time: 100s
    rate: 30
    in: docker
    expect: invalid
    attempts: 3
  - name: "without the bug: in its default mode, a leader that is cut off acknowledges transfers, which are lost in the failover"
    system: "patroni@3.0.2"
    workload: bank
    nodes: 3
    faults: "partition-leader@db"
    fault-interval: 35s
    time: 100s
    rate: 30
    in: docker
  - name: "known bug: at the level SERIALIZABLE, two transactions can each miss what the other has inserted"
    system: "postgresql@12.3"
    workload: txn-list-append
    nodes: 1
    faults: none
    time: 20s
    rate: 0
    expect: invalid
    attempts: 3
  - name: "without the bug: at the level SERIALIZABLE, two transactions can each miss what the other has inserted"
    system: "postgresql@13.23"
    workload: txn-list-append
    nodes: 1
    faults: none
    time: 20s
    rate: 0
    concurrency: 2
  - name: "known bug: clients read a new value from a replica, and later the old one from another server"
    system: "postgresql@15"
    workload: read-write
    nodes: 3
    faults: partition-halves
    time: 30s
    keys: 2
    expect: invalid
    attempts: 3
  - name: "without the bug: clients read a new value from a replica, and later the old one from another server"
    system: "postgresql@15"
    workload: read-write
    nodes: 1
    faults: none
    time: 30s
    keys: 2
  - name: "known bug: a mirrored queue loses confirmed messages after a partition"
    system: "rabbitmq@3.10.8-mirrored"
    workload: queue
    nodes: 3
    faults: partition-one
    fault-interval: 15s
    time: 60s
    rate: 30
    in: docker
    expect: invalid
    attempts: 3
  - name: "without the bug: a mirrored queue loses confirmed messages after a partition"
    system: "rabbitmq@3.10.8"
    workload: queue
    nodes: 3
    faults: partition-one
    fault-interval: 15s
    time: 60s
    rate: 30
    in: docker
  - name: "known bug: acknowledged writes are lost after a failover"
    system: "redis@7.0.15"
    nodes: 3
    faults: "partition-leader@redis"
    fault-interval: 24s
    time: 70s
    rate: 40
    expect: invalid
    attempts: 3
  - name: "without the bug: acknowledged writes are lost after a failover"
    system: "redis@7.0.15"
    nodes: 3
    faults: none
    fault-interval: 24s
    time: 20s
    rate: 40
  - name: "known bug: a master without persistence restarts empty before Sentinel notices, and all data is lost"
    system: "redis-sentinel@7.0.15-volatile"
    nodes: 3
    faults: "kill-leader@redis"
    fault-interval: 3s
    time: 20s
    rate: 40
    in: docker
    expect: invalid
    attempts: 3
  - name: "without the bug: a master without persistence restarts empty before Sentinel notices, and all data is lost"
    system: "redis-sentinel@7.0.15"
    nodes: 3
    faults: "kill-leader@redis"
    fault-interval: 3s
    time: 20s
    rate: 40
    in: docker
  - name: "known bug: replicas answer with old values after a synchronous write"
    system: "tarantool@2.6.0"
    workload: read-write
    nodes: 3
    faults: partition-followers
    set: "reads-after-write=4"
    time: 30s
    rate: 20
    keys: 2
    expect: invalid
    attempts: 3
  - name: "without the bug: replicas answer with old values after a synchronous write"
    system: "tarantool@2.6.0-master"
    workload: read-write
    nodes: 3
    faults: partition-followers
    set: "reads-after-write=4"
    time: 30s
    rate: 20
    keys: 2
  - name: "known bug: servers answer with old values after a write on another one, without any fault"
    system: "zookeeper@3.9.6-no-sync"
    workload: read-write
    nodes: 3
    faults: none
    latency: 500ms
    set: "reads-after-write=4"
    time: 60s
    rate: 5
    keys: 2
    expect: invalid
    attempts: 3
  - name: "without the bug: servers answer with old values after a write on another one, without any fault"
    system: "zookeeper@3.9.6"
    workload: read-write
    nodes: 3
    faults: none
    latency: 500ms
    set: "reads-after-write=4"
    time: 60s
    rate: 5
    keys: 2
