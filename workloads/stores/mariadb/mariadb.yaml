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
  init.sql: |
    CREATE DATABASE IF NOT EXISTS minos;
    CREATE USER IF NOT EXISTS minos IDENTIFIED BY 'minos';
    GRANT ALL ON minos.* TO minos;
prepare: |
  base=/usr; [ ! -d root/usr/share/mysql ] || base=$PWD/root/usr # unpacked, not installed
  printf 'basedir=%s\nlc-messages-dir=%s/share/mysql\n' "$base" "$base" >>{data}/my.cnf
  mkdir {data}/db
  { printf 'CREATE DATABASE mysql;\nUSE mysql;\n'; cat "$base"/share/mysql/mysql_system_tables.sql "$base"/share/mysql/mysql_system_tables_data.sql
  } | mariadbd --defaults-file={data}/my.cnf --bootstrap --enforce-storage-engine=
command: mariadbd --defaults-file={data}/my.cnf --init-file={data}/init.sql
ports: [client]
start: {within: 60s}
client: {jdbc: "jdbc:mariadb://{address}:{client}/minos", user: minos, password: minos}
promises: {txn: snapshot-isolation}
