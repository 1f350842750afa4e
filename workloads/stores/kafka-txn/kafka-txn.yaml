# Transactions in Kafka; each server is a controller and a broker. With isolation=read_uncommitted, clients poll aborted messages.
name: Kafka transactions
build: .
variables: {isolation: [read_committed, read_uncommitted]}
environment: {CLASSPATH: "lib:lib/*", JAVA_TOOL_OPTIONS: "-Xmx200m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xss256k"}
templates:
  server.properties: |
    process.roles=broker,controller
    node.id={number}
    log.dirs={data}/log
    listeners=PLAINTEXT://{ip}:{client},CONTROLLER://{ip}:{quorum}
    advertised.listeners=PLAINTEXT://{ip}:{client.link},CONTROLLER://{ip}:{quorum.link}
    controller.listener.names=CONTROLLER
    controller.quorum.voters={members}
    broker.session.timeout.ms=4000
    broker.heartbeat.interval.ms=500
    replica.lag.time.max.ms=5000
    log.cleaner.dedupe.buffer.size=2097152
    log.roll.ms=5000
    log.flush.interval.messages=1
    log.cleaner.backoff.ms=1000
    metadata.log.max.record.bytes.between.snapshots=4096
    metadata.log.segment.ms=5000
    metadata.max.retention.ms=5000
    num.partitions=3
    default.replication.factor=3
    min.insync.replicas=2
    transaction.state.log.num.partitions=3
    transaction.abort.timed.out.transaction.cleanup.interval.ms=1000
prepare: java kafka.tools.StorageTool format --cluster-id bWlub3MtbWlub3MtbWlubw --config {data}/server.properties
command: java kafka.Kafka {data}/server.properties
ports: [client, quorum]
member: "{number}@{ip}:{quorum.link}"
start: {within: 120s}
setup: # The first transaction creates the topic and the log of transactions, which takes seconds. No client uses these three keys.
  - within: 90s
    command: >-
      yes '{"id": 1, "f": "send-abort", "value": [[1000000, 0], [1000001, 0], [1000002, 0]]}' | head -n 5
      | java -cp 'lib:lib/*' KafkaTransactions {client.all} read_committed | grep '"type":"ok"'
takeover: 20s
restart: {expected: waiting for the controller} # a broker exits if faults keep it from registering for a minute
timeout: 6s # the first request of a new JVM takes seconds, and each timeout starts another one
client: java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "lib:lib/*" KafkaTransactions {client.all} {var.isolation}
operations: [send-commit, send-abort, poll]
logs-must-not: ['java\.lang\.(AssertionError|OutOfMemoryError)']
faults: # a broker that is not in sync yet is rightly refused
  elect: >-
    java -cp "lib/*" -XX:TieredStopAtLevel=1 org.apache.kafka.tools.LeaderElectionCommand --bootstrap-server {address}:{client}
    --election-type preferred --all-topic-partitions >{data}/elect.out 2>&1 || grep PreferredLeaderNotAvailable {data}/elect.out
