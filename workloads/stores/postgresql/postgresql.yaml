# PostgreSQL: a primary and its replicas, which answer reads, too. A commit waits for one replica.
name: PostgreSQL
build: .
as-root: never
environment: # where its files are if they are unpacked, and if they are installed
  PATH: root/usr/lib/postgresql/15/bin:/usr/lib/postgresql/15/bin:/usr/bin:/bin
  LD_LIBRARY_PATH: root/usr/lib/x86_64-linux-gnu:root/usr/lib/aarch64-linux-gnu
prepare: |
  if [ {index} = 1 ]; then
    initdb --no-sync --auth=trust --username=postgres --locale=C --encoding=UTF8 {data}/db
    printf 'host all all all trust\nhost replication all all trust\n' >>{data}/db/pg_hba.conf
    [ -z "{others}" ] || echo "synchronous_standby_names = '*'" >>{data}/db/postgresql.conf
  else
    until pg_basebackup --no-sync --write-recovery-conf --checkpoint=fast --pgdata={data}/db \
      --dbname="postgresql://postgres@{first}?application_name="{id}; do sleep 1; done
  fi
command: env postgres -D {data}/db -p {client} -c listen_addresses={ip} -c unix_socket_directories= -c shared_buffers=32MB
ports: [client]
member: "{address}:{client.link}"
start: {within: 90s}
client: {jdbc: "jdbc:postgresql://{address}:{client}/postgres", user: postgres}
promises: {txn: snapshot-isolation}
