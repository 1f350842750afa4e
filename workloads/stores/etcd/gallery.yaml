description: etcd.yaml
promise: linearizability
versions:
  3.4.3: {conda: etcd=3.4.3}
  3.4.16: {conda: etcd=3.4.16}
  3.4.23: {debian: [etcd-server, etcd-client], release: bookworm}
  3.5.16: {debian: [etcd-server, etcd-client], release: trixie}
  3.5.30: {debian: [etcd-server, etcd-client], release: sid}
