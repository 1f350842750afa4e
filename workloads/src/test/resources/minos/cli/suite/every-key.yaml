# Inputs for NothingIsDroppedTest, under the ways in which they are given. Together they have every option and key.
command line, case, scenario:
  - {system: raft-kv, in: sim, workload: register, nodes: 3, faults: kill, fault-schedule: bursts, fault-interval: 2s, recovery: 7s, time: 11s,
     concurrency: 4, rate: 50, keys: 2, set: reads-after-write=2, seed: 5, part-seed: faults=3, flaw: RD01, swarm: true, check-nodes: true}
  - {in: sim, workload: set, checks: set, fault-script: FILES/script.json}
command line, case, case with --program, scenario:
  - {system: exec, program: FILES/store.yaml, in: process, workload: read-write, var: mode=m1, nodes: 3, latency: 10ms, faults: kill, time: 11s, seed: 5}
case with --program:
  - {program: FILES/store.yaml, var: mode=m1, faults: none}
command line, case, case with --program:
  - {system: exec, program: FILES/store.yaml, in: docker, workload: read-write, image: "kv:3", faults: none, check-budget: 5s, check-memory: 1g}
command line:
  - {in: docker, faults: none, keep: true, fail-fast: true}
command line, options of suite:
  - {in: ssh, hosts: "db1,db5,db7", nodes: 3}
  - {program: FILES/store.yaml, in: process, workload: read-write, nodes: 3, var: mode=m1}

suite:
  - suite: all
    also: more.yaml
    budget: 10m
    must-run: {share: 50%, cases: "*lease*"}
    retries: 2
    seeds: commit
    variables: vary
    tolerance: {availability: 10%, recovery: 20%, p99: 30%, check: 40%}
    defaults: {time: 5s}
    scenarios: {name: lease, flaw: RD01, expect: invalid, attempts: 3, if-available: true}
    matrix: {nodes: [3, 5], exclude: {nodes: 5}, include: {nodes: 7}}
    quarantine: {cases: "*lease*", owner: storage, reason: leases, expires: "2099-01-01"}

fault script:
  - faults: [{fault: kill-one, value: [n1], askedNanos: 1000, healedNanos: 9000, after: write, waitedNanos: 5, leader: n1}]

calls.jsonl:
  - {call: from, return: to, process: who, f: kind, key: name, value: args.new, result: got, type: result, ok: done, fail: refused, put: set}
events.csv, events.edn:
  - {index: row, time: at, process: who, type: stage, f: kind, key: name, value: new, invoke: begin, info: lost, write: set}

description:
  - name: kv
    variables: {mode: {vary: [m1, m5]}}
    command: ./kv {client} {members} {var.mode}
    arguments: --quiet
    folder: "{data}"
    ports: [client, {peer: 7000}]
    member: "{address}:{peer}"
    environment: {NODE: "{id}"}
    logs: "{data}/log"
    files: {log: "{data}/wal", snapshot: "{data}/snapshot"}
    start: {head-start: 1s, within: 30s}
    restart: {expected: no quorum}
    templates: {node.conf: "id = {id}\n"}
    prepare: ./kv format
    setup: {http: "POST http://{address}:{client}/init", each: true, workload: register, within: 5s, ok: 200}
    ready: {command: ./kv ready}
    leads: {http: "GET http://{address}:{client}/role", ok: {status: 200, has: leader, lacks: former}}
    state: {command: ./kv hash}
    members:
      add: {command: "./kv add {member}"}
      remove: {command: "./kv remove {member}"}
      add-learner: {command: "./kv learn {member}"}
      promote: {command: "./kv promote {member}"}
      transfer: {command: "./kv transfer {member}"}
      list: {command: ./kv list}
    faults: {freeze: {command: ./kv freeze, proof: ./kv frozen, heal: ./kv thaw}, halt: {command: ./kv halt, crashes: true}}
    timeout: 3s
    takeover: 4s
    promises: {txn: serializable, empty-disk: true, clock-offset: 200ms, delay: 100ms, reads: stale, queue: at-least-once, faults: [kill]}
    events: {line: 'became (?<role>\w+) in (?<term>\d+)', leader: chief}
    faults-after: compacting
    logs-must-not: ERROR
    logs-must: elected
    quarantine: {finding: "0a1b2c3d", owner: storage, reason: leases, expires: "2099-01-01"}
    read: {http: "GET http://{address}:{client}/{key}", headers: "Level: strong", absent: 404, fail: 503, value: /value, version: ETag}
    write: {http: "PUT http://{address}:{client}/{key}", body: "{value|base64}"}
    cas: {command: "./kv cas {key} {old} {new} {version}", fail: 3, mismatch: 4}
    write-if-absent: {command: "./kv create {key} {value}", fail: 3}
    delete: {command: "./kv delete {key}"}
    add: {command: "./kv add {key} {value}"}
    append: {command: "./kv append {key} {value}"}
    enqueue: {command: "./kv enqueue {key} {value}"}
    dequeue: {command: "./kv dequeue {key}"}
    acquire: {command: "./kv acquire {key}"}
    release: {command: "./kv release {key}"}
    txn: {command: "./kv txn {value}"}
  - roles:
      meta: {count: 1, image: "meta:1", data: /var/meta, as-root: always}
      db: {count: 3, after: meta, build: ., member: "{address}", members: {add: {command: "./kv add {member}"}, remove: {command: "./kv remove {member}"}}}
      spare: {count: 1, joins: db}
      init: {image: "init:1", once: true}
    ports: [client]
    clients: db
    setup: {role: meta, before: db, command: ./kv init, keep: {token: /token}}
    client: {redis: "{address}:{client}", user: tester, password: secret}
    events: {json: {node: id, term: epoch, role: state, commit: index}}
  - versions: {old: {command: ./kv1}, new: {command: ./kv5}}
    downgrade: always
    copy: store.yaml
    install: ./install
    power: {"off": ./power down, "on": ./power up}
    client: ./client
    operations: [read, write]
    workloads: {ledger: {generator: ./generate, model: ./model}, orders: {generator: ./generate, checker: ./check}}
  - {compose: compose.yaml, nodes: [db1], profiles: p1, ports: [{client: 5432}], client: {jdbc: "jdbc:h2:tcp://{address}:{client}/db"}}
  - attach: {selector: app=kv, namespace: staging, pods: 3}
    ports: [{client: 2379}]
    client: {etcd: "https://{address}:{client}"}
    tls: {ca: FILES/ca.pem, server-name: kv1}
  - command: ./kv {client}
    ports: [client]
    proto: kv.proto
    read: {grpc: "{address}:{client}/kv.KV/Get", body: '{"key": "{key}"}', value: /value}
    write: {command: "./kv put {key} {value}"}
