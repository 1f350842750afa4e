# A write is complete when a majority has it. Another server, which serves reads from its own data, answers with the old value for
# a while, unless the client calls sync first.
description: zookeeper.yaml
promise: linearizable writes, and reads after sync
# With SLF4J 2, all versions log at INFO to their output, whichever logger they bring.
versions:
  3.5.4-beta:
    maven:
      - org.apache.zookeeper:zookeeper:3.5.4-beta
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.5.5:
    maven:
      - org.apache.zookeeper:zookeeper:3.5.5
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.5.7:
    maven:
      - org.apache.zookeeper:zookeeper:3.5.7
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.5.8:
    maven:
      - org.apache.zookeeper:zookeeper:3.5.8
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.5.9:
    maven:
      - org.apache.zookeeper:zookeeper:3.5.9
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.5.10:
    maven:
      - org.apache.zookeeper:zookeeper:3.5.10
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.6.0:
    maven:
      - org.apache.zookeeper:zookeeper:3.6.0
      # Its server needs these two, but does not name them.
      - io.dropwizard.metrics:metrics-core:4.1.12.1
      - org.xerial.snappy:snappy-java:1.1.10.5
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.6.2:
    maven:
      - org.apache.zookeeper:zookeeper:3.6.2
      - io.dropwizard.metrics:metrics-core:4.1.12.1
      - org.xerial.snappy:snappy-java:1.1.10.5
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.6.3:
    maven:
      - org.apache.zookeeper:zookeeper:3.6.3
      - io.dropwizard.metrics:metrics-core:4.1.12.1
      - org.xerial.snappy:snappy-java:1.1.10.5
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.9.3:
    maven:
      - org.apache.zookeeper:zookeeper:3.9.3
      - io.dropwizard.metrics:metrics-core:4.1.12.1
      - org.xerial.snappy:snappy-java:1.1.10.5
      - org.slf4j:slf4j-api:2.0.13
      - org.slf4j:slf4j-simple:2.0.13
  3.9.6-no-sync: {variables: {read: read}}
  3.9.6:
    variables: {read: sync-read} # with the latency of the run below, log-read takes too long
    maven:
      - org.apache.zookeeper:zookeeper:3.9.6
      - io.dropwizard.metrics:metrics-core:4.1.12.1
      - org.xerial.snappy:snappy-java:1.1.10.5
      - org.slf4j:slf4j-simple:2.0.13 # or it logs nothing
bugs:
  - version: 3.9.6-no-sync
    violation: servers answer with old values after a write on another one, without any fault
    shows: [stale read, reads that exclude each other, no order]
    report: https://zookeeper.apache.org/doc/r3.10.0/developer/programmers-guide/consistency-guarantees/
    run: {workload: read-write, nodes: 3, faults: none, latency: 500ms, set: reads-after-write=4, time: 60s, rate: 5, keys: 2}
    clean: {version: 3.9.6}
