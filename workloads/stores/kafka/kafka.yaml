# Kafka with controllers and brokers. With acks=all, a message is acknowledged when two brokers have it; with 1, when one has it.
# Brokers sync each message; by default they do not, and a power loss of all of them loses acknowledged ones.
name: Kafka
build: .
variables: {acks: [all, "1"]}
environment: {CLASSPATH: "lib:lib/*", JAVA_TOOL_OPTIONS: "-Xmx200m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xss256k"}
prepare: java kafka.tools.StorageTool format --cluster-id bWlub3MtbWlub3MtbWlubw --config {data}/server.properties
command: java kafka.Kafka {data}/server.properties
start: {within: 120s}
roles:
  controller:
    count: 3
    templates:
      server.properties: |
        process.roles=controller
        node.id={number}
        log.dirs={data}/log
        listeners=CONTROLLER://{ip}:{quorum}
        advertised.listeners=CONTROLLER://{ip}:{quorum.link}
        controller.listener.names=CONTROLLER
        controller.quorum.voters={members}
        broker.session.timeout.ms=4000
        metadata.log.max.record.bytes.between.snapshots=4096
        metadata.log.segment.ms=5000
        metadata.max.retention.ms=5000
    ports: [quorum]
    member: "{number}@{ip}:{quorum.link}"
  broker:
    count: 3
    after: [controller]
    templates:
      server.properties: |
        process.roles=broker
        node.id={number}
        log.dirs={data}/log
        listeners=PLAINTEXT://{ip}:{client}
        advertised.listeners=PLAINTEXT://{ip}:{client.link}
        controller.listener.names=CONTROLLER
        controller.quorum.voters={controller.members}
        broker.heartbeat.interval.ms=500
        replica.lag.time.max.ms=5000
        log.cleaner.dedupe.buffer.size=2097152
        log.roll.ms=5000
        log.flush.interval.messages=1
    ports: [client]
    restart: {expected: waiting for the controller} # it exits if faults keep it from registering for a minute
    faults: # a broker that is not in sync yet is rightly refused
      elect: >-
        java -cp "lib/*" -XX:TieredStopAtLevel=1 org.apache.kafka.tools.LeaderElectionCommand --bootstrap-server {address}:{client}
        --election-type preferred --all-topic-partitions >{data}/elect.out 2>&1 || grep PreferredLeaderNotAvailable {data}/elect.out
clients: broker
setup:
  - {command: "java -cp 'lib:lib/*' KafkaLogs {client.all} create", within: 60s}
takeover: 20s
client: java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "lib:lib/*" KafkaLogs {client.all} {var.acks}
operations: [send, poll]
logs-must-not: ['java\.lang\.(AssertionError|OutOfMemoryError)']
