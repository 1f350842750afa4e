# A replica shows a transaction as soon as it has applied it, also while its commit still waits for another replica that a partition has
# cut off. So clients read the new value from one server, and later the old one from the primary. A replica that is cut off itself
# answers with old values. Each operation is one transaction; Minos neither caches nor retries. The report shows the same cause with
# larger transactions: primary and replicas do not agree on when a transaction becomes visible.
# That needs no fault; a partition only makes it likely.
description: postgresql.yaml
promise: isolation, and commits that wait for a replica
versions:
  "12.3": {conda: [postgresql=12.3, tzdata=2024b], maven: "org.postgresql:postgresql:42.7.13@jar", description: serializable.yaml}
  "13.23": {conda: postgresql=13.23, maven: "org.postgresql:postgresql:42.7.13@jar", description: serializable.yaml}
  "15": {debian: postgresql-15, release: bookworm, maven: "org.postgresql:postgresql:42.7.13@jar"}
bugs:
  - version: "12.3"
    violation: at the level SERIALIZABLE, two transactions can each miss what the other has inserted
    shows: [G2-item]
    fixed: "12.4"
    report: https://jepsen.io/analyses/postgresql-12.3
    run: {workload: txn-list-append, nodes: 1, faults: none, time: 20s, rate: 0}
    # Three clients can meet a rare race of commits that later versions have, too: see ../README.md.
    clean: {version: "13.23", run: {concurrency: 2}}
  - version: "15"
    violation: clients read a new value from a replica, and later the old one from another server
    shows: [stale read, reads that exclude each other, no order]
    report: https://jepsen.io/analyses/amazon-rds-for-postgresql-17.4
    run: {workload: read-write, nodes: 3, faults: partition-halves, time: 30s, keys: 2}
    clean: {run: {nodes: 1, faults: none}}
