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
takeover: 20s
client: java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "lib:lib/*" KafkaTransactions {client.all} {var.isolation}
operations: [send-commit, send-abort, poll]
logs-must-not: ['java\.lang\.(AssertionError|OutOfMemoryError)']
