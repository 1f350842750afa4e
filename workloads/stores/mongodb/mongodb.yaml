# A replica set of MongoDB. With concern=majority, writes wait for a majority and reads are linearizable; with 1, the primary answers alone.
name: MongoDB
build: .
variables: {concern: [majority, "1"]}
command: mongod --replSet minos --dbpath {data} --bind_ip {ip} --port {client} --nounixsocket --wiredTigerCacheSizeGB 0.25 --quiet
ports: [client]
member: "{ip}:{client.link}"
start: {within: 90s}
setup:
  - command: python3 client.py {address}:{client} initiate {members...}
leads: {command: "python3 client.py {address}:{client} leads"}
takeover: 15s
client: python3 client.py {address}:{client} {var.concern}
operations: [read, write, cas]
logs-must-not: ['Invariant failure', 'Fatal assertion']
