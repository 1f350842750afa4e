description: etcd.yaml
promise: linearizability
versions:
  3.4.3: {conda: etcd=3.4.3}
  3.4.16: {conda: etcd=3.4.16}
  3.4.23: {debian: [etcd-server, etcd-client], release: bookworm}
  3.5.16: {debian: [etcd-server, etcd-client], release: trixie}
  3.5.30: {debian: [etcd-server, etcd-client], release: sid}
bugs:
  - version: 3.4.23
    violation: watches miss changes, or get a progress notification too early
    shows: [early progress notification, progress that goes back, a watch that misses a change, a watch that misses a deletion]
    fixed: 3.4.34
    report: https://github.com/etcd-io/etcd/issues/15220
    run: {workload: revisions, nodes: 3, faults: none, time: 8s, rate: 400}
    clean: {version: 3.5.30}
