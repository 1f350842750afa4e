suite: store-gate
about: >
  Tests your store before each merge: short, overlapping faults of every available kind on one, three and five real nodes,
  with other seeds for each commit. Skips what the store does not support.

budget: 10m
must-run: 50%
seeds: commit
defaults: { nodes: 3, time: 30s, faults: available, fault-schedule: dense }

matrix:
  - seed: 1..7
  - nodes: 5
    seed: 11..13
  # One node needs no elections, so it has time for most error paths, and no majority hides what it loses.
  - nodes: 1
    seed: 31..33
  # The workloads that send every operation of the store run first; then those that differ most from registers.
  - workload: [available, queue, list-append, counter, lock, key-value, set, revisions, conditional-write]
    seed: 21
