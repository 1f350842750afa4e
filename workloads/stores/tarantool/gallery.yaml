# The master confirms a synchronous write when one of its replicas has it. Another replica answers with the old value.
# That needs no fault; a partition only makes it likely. Version 2.11 has transactions that ask a majority.
description: tarantool.yaml
promise: a confirmed write is on a majority of the servers
versions:
  2.6.0: {debian: tarantool, release: bookworm}
  2.6.0-master: {description: tarantool-master.yaml}
bugs:
  - version: 2.6.0
    violation: replicas answer with old values after a synchronous write
    shows: [stale read, reads that exclude each other, no order]
    fixed: "2.11"
    report: https://github.com/tarantool/tarantool/issues/6707
    run: {workload: read-write, nodes: 3, faults: partition-followers, set: reads-after-write=4, time: 30s, rate: 20, keys: 2}
    clean: {version: 2.6.0-master}
