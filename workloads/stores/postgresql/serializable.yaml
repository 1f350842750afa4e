# One PostgreSQL, whose transactions are serializable. Not for containers: the build of conda-forge finds its time zones only in the
# folder into which it was fetched.
name: PostgreSQL
as-root: never
prepare: initdb --no-sync --auth=trust --username=postgres --locale=C --encoding=UTF8 {data}/db
command: postgres -D {data}/db -p {client} -c listen_addresses={ip} -c unix_socket_directories= -c shared_buffers=32MB -c deadlock_timeout=20ms
ports: [client]
start: {within: 90s}
client: {jdbc: "jdbc:postgresql://{address}:{client}/postgres", user: postgres}
promises: {txn: serializable}
