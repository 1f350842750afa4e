# Made from the files gallery.yaml in workloads/stores by GalleryFilesTest, with -Dfix=true.
suite: gallery-quick
about: >
  Runs real stores in versions with a known bug, which Minos must find, and in versions without it, which must be valid.
  Only those that take seconds.

retries: 2
defaults: { in: process }

scenarios:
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
