# Tarantool: a master and its replicas, which ask it for each read.
name: Tarantool with reads by the master
build: .
command: tarantool server.lua {number} {address} {data} {http} {client} {members} master
ports: [http, client]
member: "{address}:{client.link}"
start: {within: 60s}
takeover: 20s # no other server takes over; clients wait until the master is back
ready: {http: "GET http://{address}:{http}/0"}
leads: {command: "test {number} = 1"}
read: {http: "GET http://{address}:{http}/{key}"}
write: {http: "PUT http://{address}:{http}/{key}/{value}", fail: {status: 500, has: must be integers}}
files: {log: "{data}/*.xlog", snapshot: "{data}/*.snap"}
faults:
  snapshot: echo "print(require('net.box').connect('{address}:{client}'):call('snapshot')) os.exit()" | tarantool -
