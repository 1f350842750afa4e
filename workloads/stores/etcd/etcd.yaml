# etcd through its JSON gateway. It listens only at an IP address, and in containers {address} is a name.
name: etcd
build: .
command: >-
  sh -c 'ip=$(getent ahostsv4 {address} | sed "s/ .*//;q");
  exec etcd --name {id} --data-dir {data}/etcd --initial-cluster {members}
  --listen-client-urls http://$ip:{client} --advertise-client-urls http://{address}:{client}
  --listen-peer-urls http://$ip:{peer} --initial-advertise-peer-urls http://{address}:{peer.link}'
environment: # low thresholds; a version that lacks one ignores the variable, but would refuse the option
  ETCD_SNAPSHOT_COUNT: "100"
  ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT: "10"
  ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL: 200ms
ports: [client, peer]
member: "{id}=http://{address}:{peer.link}"
start: {within: 60s}
takeover: 5s # an election timeout of 1 to 2 s, and votes may split
ready: {http: "GET http://{address}:{client}/health", ok: {has: '"health":"true"'}}
leads:
  http: POST http://{address}:{client}/v3/maintenance/status
  body: "{}"
  ok: {has: '"member_id":"(\d+)".*"leader":"\1"'}
  value: /raftTerm
state: {http: "POST http://{address}:{client}/v3/maintenance/status", body: "{}", value: /header/revision}
client: {etcd: "http://{address}:{client}"}
files: {log: "{data}/etcd/member/wal/*.wal", snapshot: "{data}/etcd/member/snap/*"}
faults:
  defragment: etcdctl --endpoints {address}:{client} defrag
