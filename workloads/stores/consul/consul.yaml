# Consul servers, whose clients read in the mode "consistent", where the leader asks a majority first, or "stale".
# The servers connect to each other's real ports, so partitions need containers.
name: Consul
build: .
variables: {mode: [consistent, stale]}
command: >-
  consul agent -server -bootstrap-expect 3 -node {id} -data-dir {data} -bind {ip} -client {ip} -http-port {client}
  -server-port {rpc} -serf-lan-port {serf} -serf-wan-port -1 -dns-port -1 -hcl disable_update_check=true {members...}
  -config-file {data}/timing.hcl
# As advised for production; with the default, an election may take 20 s.
templates: {timing.hcl: "performance = {raft_multiplier = 1}"}
ports: [client, rpc, serf]
member: "-retry-join={ip}:{serf}"
start: {within: 60s}
takeover: 10s
ready: {http: "GET http://{address}:{client}/v1/status/leader", ok: {has: ':\d'}}
leads:
  http: GET http://{address}:{client}/v1/agent/self
  ok: {has: '"state":"Leader"'}
  value: /Stats/raft/term
read: {http: "GET http://{address}:{client}/v1/kv/{key}?raw&{var.mode}", absent: 404}
write:
  http: PUT http://{address}:{client}/v1/kv/{key}
  body: "{value}"
  fail: {status: 500, has: No cluster leader}
