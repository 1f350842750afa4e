# MariaDB Galera Cluster: every member accepts writes. With wsrep_sync_wait=0, its default, reads may be stale; with 15 they wait until
# the member has all earlier writes of the others.
# After overlapping kills the members may lose their primary component until an operator bootstraps one. Minos reports that as
# DID NOT RECOVER.
name: Galera
build: .
variables:
  sync-wait: [0, 15]
  id: d696e6f-7300-11f1-8000-6d696e6f7300 # after one more digit, of the cluster or of a member
templates:
  my.cnf: |
    [mariadbd]
    user=root
    datadir={data}/db
    tmpdir={data}
    socket={data}/socket
    bind-address={ip}
    port={client}
    skip-name-resolve
    innodb-log-file-size=8M
    innodb-buffer-pool-size=32M
    innodb-autoinc-lock-mode=2
    binlog-format=ROW
    wsrep-on=ON
    wsrep-sync-wait={var.sync-wait}
    wsrep-sst-method=tar
    wsrep-sst-receive-address={ip}:{copy}
    wsrep-cluster-address=gcomm://{members}
    wsrep-node-address={ip}
    wsrep-provider-options="gmcast.listen_addr=tcp://{ip}:{group};ist.recv_addr={ip}:{transfer};gcache.size=128M;pc.wait_prim_timeout=PT80S"
  init.sql: |
    SET SESSION wsrep_on = OFF;
    CREATE DATABASE IF NOT EXISTS minos;
    CREATE USER IF NOT EXISTS minos IDENTIFIED BY 'only-for-tests';
    GRANT ALL ON minos.* TO minos;
    GRANT RELOAD ON *.* TO minos;
  # All members begin with the same data, as after a stop of the whole cluster. So none needs a copy at its first start.
  db/grastate.dat: |
    version: 2.1
    uuid: 0{var.id}
    seqno: 0
    safe_to_bootstrap: 0
  db/gvwstate.dat: |
    my_uuid: {number}{var.id}
    #vwbeg
    view_id: 3 1{var.id} 1
    bootstrap: 0
prepare: |
  install -D transfer.sh {data}/bin/wsrep_sst_tar
  base=/usr; [ ! -d root/usr/share/mysql ] || base=$PWD/root/usr # unpacked, not installed
  printf 'basedir=%s\nlc-messages-dir=%s/share/mysql\n' "$base" "$base" >>{data}/my.cnf
  { printf 'CREATE DATABASE mysql;\nUSE mysql;\n'; cat "$base"/share/mysql/mysql_system_tables.sql "$base"/share/mysql/mysql_system_tables_data.sql
  } | mariadbd --defaults-file={data}/my.cnf --wsrep-on=OFF --bootstrap --enforce-storage-engine=
  echo "wsrep-provider=$base/lib/galera/libgalera_smm.so" >>{data}/my.cnf
  printf '%s\n' {members...} | awk '{print "member: " NR "{var.id} 0"} END {print "#vwend"}' >>{data}/db/gvwstate.dat
# After a kill, only the tables know the last transaction; the others then send the later ones.
command: >-
  sh -c 'last=$(mariadbd --defaults-file={data}/my.cnf --wsrep-recover --skip-networking 2>&1
  | sed -n "s/.*Recovered position: 0{var.id}:\([0-9][0-9]*\).*/\1/p");
  TRANSFER_PATH=$PATH PATH={data}/bin:$PATH exec mariadbd --defaults-file={data}/my.cnf --init-file={data}/init.sql --wsrep-start-position=0{var.id}:${last:-0}'
ports: [client, group, {transfer: optional}, {copy: optional}]
member: "{address}:{group}"
start: {within: 90s}
takeover: 10s # the others go on without a member after 5 s
ready: {command: "mariadb --no-defaults -h {address} -P {client} -u minos -ponly-for-tests -e 'SELECT 1 FROM information_schema.global_status WHERE variable_name = \"wsrep_cluster_size\" AND variable_value >= 3'", ok: {status: 0, has: "1"}}
client: {jdbc: "jdbc:mariadb://{address}:{client}/minos", user: minos, password: only-for-tests}
faults:
  flush: mariadb --no-defaults --skip-ssl -h {address} -P {client} -u minos -ponly-for-tests -e 'FLUSH LOCAL TABLES; FLUSH LOCAL ENGINE LOGS'
  backup-lock: mariadb --no-defaults --skip-ssl -h {address} -P {client} -u minos -ponly-for-tests -e 'BACKUP STAGE START; BACKUP STAGE BLOCK_COMMIT; BACKUP STAGE END'
