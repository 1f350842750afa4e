#!/bin/sh
# server.sh NUMBER ADDRESS FOLDER PORT GROUP-PORT TRANSFER-PORT ADDRESS:GROUP-PORT,... OPTION...: a member of a Galera cluster with
# the user and the database minos. Its files are in root/usr, or installed.
set -eu
number=$1 folder=$3 port=$4 group=$5 transfer=$6 members=$7
# One number: a name may have the same address twice, and the second attempt to listen there fails.
address=$(getent ahostsv4 "$2" | head -n 1 | cut -d ' ' -f 1)
base=/usr
[ ! -d root/usr/share/mysql ] || base=$PWD/root/usr
shift 7
set -- --user=root --basedir="$base" --lc-messages-dir="$base/share/mysql" --datadir="$folder/db" "$@"
provider=--wsrep-provider=$base/lib/galera/libgalera_smm.so
id=6d696e6f-7300-11f1-8000-00000000000
position=${id}0:0
export TMPDIR="$folder" # a starting server deletes the temporary tables of others
if [ ! -e "$folder/init.sql" ]; then
  mkdir -p "$folder/db"
  (
    printf 'CREATE DATABASE mysql;\nUSE mysql;\n'
    cat "$base"/share/mysql/mysql_system_tables.sql "$base"/share/mysql/mysql_system_tables_data.sql
  ) | mariadbd --no-defaults "$@" --bootstrap --enforce-storage-engine= >&2
  # All members begin with the same data, as after a stop of the whole cluster. So none needs a copy.
  printf 'version: 2.1\nuuid: %s\nseqno: 0\nsafe_to_bootstrap: 0\n' "${id}0" >"$folder/db/grastate.dat"
  {
    printf 'my_uuid: %s\n#vwbeg\nview_id: 3 %s 1\nbootstrap: 0\n' "$id$number" "${id}1"
    echo "$members" | tr , '\n' | sed "s/.*/member: $id/" | awk '{print $0 NR " 0"}'
    echo '#vwend'
  } >"$folder/db/gvwstate.dat"
  cat >"$folder/init.sql" <<EOF
SET SESSION wsrep_on = OFF;
CREATE DATABASE IF NOT EXISTS minos;
CREATE USER IF NOT EXISTS minos IDENTIFIED BY 'minos';
GRANT ALL ON minos.* TO minos;
EOF
else
  # After a kill, only the tables know the last transaction; the others then send the later ones.
  recovered=$(mariadbd --no-defaults "$@" --innodb-buffer-pool-size=32M --binlog-format=ROW --wsrep-on=ON "$provider" \
    --wsrep-cluster-address=gcomm:// --wsrep-recover --skip-networking --socket="$folder/socket" 2>&1 \
    | sed -n "s/.*Recovered position: \(${id}0:[0-9][0-9]*\).*/\1/p")
  position=${recovered:-$position}
fi
exec mariadbd --no-defaults "$@" --bind-address="$address" --port="$port" \
  --socket="$folder/socket" --skip-name-resolve --init-file="$folder/init.sql" --innodb-buffer-pool-size=32M \
  --innodb-autoinc-lock-mode=2 --binlog-format=ROW --wsrep-on=ON --wsrep-sst-method=skip \
  "$provider" --wsrep-start-position="$position" --wsrep-cluster-address="gcomm://$members" \
  --wsrep-node-address="$address" --wsrep-provider-options="gmcast.listen_addr=tcp://$address:$group;
  ist.recv_addr=$address:$transfer;gcache.size=16M;pc.wait_prim_timeout=PT80S"
