# MariaDB Galera Cluster: every member accepts writes. With wsrep_sync_wait=0, its default, reads may be stale.
name: Galera
build: .
command: sh server.sh {number} {address} {data} {client} {group} {transfer} {members}
ports: [client, group, {transfer: optional}]
member: "{address}:{group}"
start: {within: 90s}
takeover: 10s # the others go on without a member after 5 s
ready: {command: "mariadb --no-defaults -h {address} -P {client} -u minos -pminos -e 'SELECT 1 FROM information_schema.global_status WHERE variable_name = \"wsrep_cluster_size\" AND variable_value = 3'", ok: {status: 0, has: "1"}}
client: {jdbc: "jdbc:mariadb://{address}:{client}/minos", user: minos, password: minos}
