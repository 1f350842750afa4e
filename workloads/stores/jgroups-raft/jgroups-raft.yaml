# jgroups-raft: a ReplicatedStateMachine, which is a map.
name: jgroups-raft
build: .
# log-read goes through the log, and needs 1.0.11 or later; read is the map's own get.
# A leader resends entries only after resend-millis without a request. With its default, 1000, no follower catches up under load.
variables: {read: [log-read, read], resend-millis: [20, 1000]}
command: >-
  java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dresend={var.resend-millis} -cp lib:lib/* JgroupsServer
  {id} {address} {client} {peer} {peer.link} {data} {members}
ports: [client, peer]
member: "{id}={address}:{peer.link}"
start: {within: 90s}
restart: {expected: view with duplicate members} # if it is back before the others have missed it
takeover: 12s
# A server that joins during the election may not learn who leads until somebody writes:
# https://github.com/jgroups-extras/jgroups-raft/issues/253
ready: {http: "PUT http://{address}:{client}/write/ready/1"}
leads: {http: "GET http://{address}:{client}/leader", ok: {status: 200, has: "is this server"}}
state: {http: "GET http://{address}:{client}/state"}
read: {http: "GET http://{address}:{client}/{var.read}/{key}"}
write: {http: "PUT http://{address}:{client}/write/{key}/{value}"}
members:
  add: {http: "PUT http://{address}:{client}/add/{member-id}"}
  remove: {http: "PUT http://{address}:{client}/remove/{member-id}"}
  list: {http: "GET http://{address}:{client}/members", ok: {status: 200, lacks: "^null"}}
faults: # the image has no curl
  snapshot: bash -c 'exec 3<>/dev/tcp/{address}/{client} && printf "PUT /snapshot HTTP/1.0\r\n\r\n" >&3 && grep saved <&3'
