# etcd through its JSON gateway. It listens only at an IP address, and in containers {address} is a name.
name: etcd
build: .
command: >-
  sh -c 'ip=$(getent ahostsv4 {address} | sed "s/ .*//;q");
  exec etcd --name {id} --data-dir {data}/etcd --initial-cluster {members}
  --listen-client-urls http://$ip:{client} --advertise-client-urls http://{address}:{client}
  --listen-peer-urls http://$ip:{peer} --initial-advertise-peer-urls http://{address}:{peer.link}'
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
client: {etcd: "http://{address}:{client}"}
files: {log: "{data}/etcd/member/wal/*.wal", snapshot: "{data}/etcd/member/snap/*"}
