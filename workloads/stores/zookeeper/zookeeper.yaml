# ZooKeeper: sync and getData, setData, and setData of a version. Its servers tell each other their own addresses for elections, so
# partitions need containers.
name: ZooKeeper
build: .
variables: {read: [sync-read, read]}
command: java -Xmx160m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "lib:lib/*" ZookeeperServer {address} {http} {client} {data}
templates:
  myid: "{number}"
  zoo.cfg: |
    tickTime=1000
    initLimit=20
    syncLimit=5
    admin.enableServer=false
    dataDir={data}
    clientPortAddress={address}
    clientPort={client}
    server.{number}={address}:{quorum}:{election}
prepare: printf '%s\n' {others...} >>{data}/zoo.cfg
ports: [http, client, election, {quorum: optional}]
member: "server.{number}={address}:{quorum.link}:{election.link}"
start: {within: 90s}
takeover: 10s
ready: {http: "GET http://{address}:{http}/{var.read}/0"}
read: {http: "GET http://{address}:{http}/{var.read}/{key}"}
write: {http: "PUT http://{address}:{http}/write/{key}/{value}"}
cas: {http: "PUT http://{address}:{http}/cas/{key}/{old}/{new}", fail: {status: 200, has: "false|null"}}
