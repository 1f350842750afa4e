#!/bin/bash
# Galera's state transfer method "tar". The stock method rsync cannot write as root, and may listen on all interfaces.
# The donor sends a line with the kind of transfer and its position; a full transfer continues with an archive.
set -euo pipefail
# The server puts its own folders first. If its packages are only unpacked, the programs there lack their libraries.
PATH=$TRANSFER_PATH

kind=full
while [ $# -gt 0 ]; do
  case $1 in
    --role) role=$2 ;;
    --address) address=$2 ;;
    --datadir) data=${2%/} ;;
    --gtid) position="$2 0" ;; # 0 is the GTID domain
    --bypass) kind=incremental ;; # Galera sends the missing transactions itself
  esac
  shift
done

# Runs find on the tables and logs, without the files that belong to this member alone.
find_tables() {
  find "$data" -mindepth 1 -maxdepth 1 \( -type d -o -name 'ibdata*' -o -name 'ib_logfile*' -o -name 'aria_log*' \) "$@"
}

send() { socat -u -T 20 STDIN "TCP:$address,retry=20,interval=0.1"; }

donate() {
  if [ "$kind" = incremental ]; then
    echo "$kind $position" | send
  else
    rm -f "$data/tables_flushed" "$data/sst_error"
    echo "flush tables" # the server then blocks writes until it reads "continue"
    until [ -s "$data/tables_flushed" ]; do
      [ ! -e "$data/sst_error" ] || exit 1
      sleep 0.1
    done
    position=$(cat "$data/tables_flushed")
    { echo "$kind $position" && find_tables -printf '%P\n' | tar -c -C "$data" -T -; } | send
    echo continue
  fi
  echo "done $position"
}

receive() {
  read -r kind position
  if [ "$kind" = full ]; then
    # Galera has marked the data as invalid, so it repeats an interrupted transfer.
    find_tables -exec rm -r {} +
    tar -x -C "$data"
    find "$data" -exec sync {} +
  fi
  echo "$position"
}

if [ "$role" = donor ]; then
  donate
else
  echo "ready $address"
  socat -u -T 20 "TCP-LISTEN:${address##*:},bind=${address%:*},reuseaddr" STDOUT | receive
fi
