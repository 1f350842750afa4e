# NATS JetStream: the last message of a subject is the value of a register.
name: NATS
build: .
command: >-
  nats-server --server_name {id} --addr {address} --port {client} --jetstream --store_dir {data}
  --cluster_name minos --cluster nats://{address}:{route} --cluster_advertise {address}:{route.link} --routes {others}
# With more threads, 2.10.27 may start its sender before its system account exists, and then never sends a Raft message.
environment: {GOMAXPROCS: "1"}
ports: [client, route]
member: nats://{address}:{route.link}
ready: {command: "python3 client.py {address} {client} create"}
start: {within: 60s}
takeover: 10s
client: python3 client.py {address} {client}
variables: {reads: [linearizable, stale]}
promises: {reads: "{var.reads}"}
operations: [read, write, cas]
files: {log: "{data}/jetstream/**/msgs/*.blk", snapshot: "{data}/jetstream/**/snapshots/snap.*"}
faults:
  step-down: bash admin.sh {address} {client} STREAM.LEADER.STEPDOWN.R
