# One MariaDB. At the isolation level REPEATABLE READ, its default, transactions lose updates.
name: MariaDB
build: .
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
    innodb-buffer-pool-size=16M
  init.sql: |
    CREATE DATABASE IF NOT EXISTS minos;
    CREATE USER IF NOT EXISTS minos IDENTIFIED BY 'only-for-tests';
    GRANT ALL ON minos.* TO minos;
    GRANT RELOAD ON *.* TO minos;
prepare: |
  base=/usr; [ ! -d root/usr/share ] || base=$PWD/root/usr # unpacked, not installed
  name=mysql; [ ! -f "$base"/share/mariadb/mariadb_system_tables.sql ] || name=mariadb # 11.8 has renamed these files
  share=$base/share/$name
  printf 'basedir=%s\nlc-messages-dir=%s\n' "$base" "$share" >>{data}/my.cnf
  mkdir {data}/db
  { printf 'CREATE DATABASE mysql;\nUSE mysql;\n'; cat "$share/$name"_system_tables.sql "$share/$name"_system_tables_data.sql
  } | mariadbd --defaults-file={data}/my.cnf --bootstrap --enforce-storage-engine=
command: mariadbd --defaults-file={data}/my.cnf --init-file={data}/init.sql
ports: [client]
start: {within: 60s}
client: {jdbc: "jdbc:mariadb://{address}:{client}/minos", user: minos, password: only-for-tests}
promises: {txn: snapshot-isolation}
faults:
  flush: mariadb --no-defaults --skip-ssl -h {address} -P {client} -u minos -ponly-for-tests -e 'FLUSH LOCAL TABLES; FLUSH LOCAL ENGINE LOGS'
  backup-lock: mariadb --no-defaults --skip-ssl -h {address} -P {client} -u minos -ponly-for-tests -e 'BACKUP STAGE START; BACKUP STAGE BLOCK_COMMIT; BACKUP STAGE END'
  optimize: mariadb-check --no-defaults --skip-ssl -h {address} -P {client} -u minos -ponly-for-tests --optimize minos
