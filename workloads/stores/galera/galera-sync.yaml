# MariaDB Galera Cluster, whose reads wait until the member has all earlier writes of the others.
# If a member is killed, and restarted before the others have given up on it, all three sometimes lose their primary component for
# good. Minos reports that as DID NOT RECOVER.
name: Galera with wsrep_sync_wait
build: .
command: sh server.sh {number} {address} {data} {client} {group} {transfer} {members} --wsrep-sync-wait=15
ports: [client, group, {transfer: optional}]
member: "{address}:{group}"
start: {within: 90s}
takeover: 10s # the others go on without a member after 5 s
ready: {command: "mariadb --no-defaults -h {address} -P {client} -u minos -pminos -e 'SELECT 1 FROM information_schema.global_status WHERE variable_name = \"wsrep_cluster_size\" AND variable_value = 3'", ok: {status: 0, has: "1"}}
client: {jdbc: "jdbc:mariadb://{address}:{client}/minos", user: minos, password: minos}
