# Controls one node on its host; runs as root, in a folder that holds all that the run has there.
dir=${0%/*}

# Prints the id, the state and the parent of each process of the server, but for those that have ended. They are those with the mark, and
# their descendants. The mark is a limit that the kernel ignores and all children inherit, even daemons. An attached server has none.
processes() {
  local first line pid at
  local -A state parent is_root
  read -r first 2>/dev/null <"$dir/first" || return 0
  if [[ -e $dir/attached ]]; then
    is_root[$first]=1
  else
    for at in $(grep -ls "^Max file locks  *$(<"$dir/mark") " /proc/[0-9]*/limits); do is_root[${at//[^0-9]/}]=1; done
  fi
  for at in /proc/[0-9]*/stat; do
    read -r line 2>/dev/null <"$at" || continue
    pid=${line%% *}
    set -- ${line##*) }
    [[ $1 == [ZX] ]] || state[$pid]=$1 parent[$pid]=$2
  done
  for pid in "${!state[@]}"; do
    for ((at = pid; at > 0 && !${is_root[$at]:-0}; at = ${parent[$at]:-0})); do :; done
    ((at == 0)) || echo "$pid ${state[$pid]} ${parent[$pid]}"
  done
}

# The launcher only waits for the server, to note its exit code.
is_launcher() { [[ ! -e $dir/attached && $1 == "$(<"$dir/first")" ]]; }

# Prints a letter of proc(5) for each process; nothing if the server is down.
state() {
  local all pid letter letters=
  # As in a container, nothing outlives the first process.
  [[ ! -e $dir/exit ]] || send KILL
  all=$(processes)
  [[ $all ]] || return 0
  while read -r pid letter _; do is_launcher "$pid" || letters+=$letter; done <<<"$all"
  echo "${letters:-R}"
}

send() {
  local pid parent
  while read -r pid _ parent; do
    if ! is_launcher "$pid" && { [[ $1 != TERM ]] || is_launcher "$parent"; }; then kill "-$1" "$pid"; fi
  done < <(processes) 2>/dev/null
  return 0
}

signal() {
  case $1 in
    # A process may have forked before the first signal came.
    STOP) send STOP && send STOP ;;
    KILL) signal STOP && send KILL ;;
    *) send "$1" ;;
  esac
}

start() {
  rm -f "$dir/first" "$dir/exit"
  if [[ -p $dir/starts ]]; then
    echo >"$dir/starts" # read in the container of the server
  else
    setsid sh "$dir/launch" >/dev/null 2>&1 9>&- &
  fi
  for _ in {1..1000}; do
    [[ -e $dir/exit || $(processes) == *$'\n'* ]] && return
    sleep 0.01
  done
  echo "the server was not launched"
  return 1
}

# Takes the process that listens at a port for the server; prints its id.
attach() {
  local inode link oldest
  oldest=$(while read -r _ here _ state _ _ _ _ _ inode _; do
    [[ $state == 0A && $here == *:$(printf %04X "$1") ]] || continue
    find /proc/[0-9]*/fd -lname "socket:\[$inode\]" 2>/dev/null | cut -d/ -f3
  done < <(cat /proc/net/tcp*) | sort -n | head -1)
  [[ $oldest ]] && touch "$dir/attached" && echo "$oldest" | tee "$dir/first"
}

millis_since_boot() {
  local seconds
  read -r seconds _ </proc/uptime
  echo $((10#${seconds/./} * 10))
}

# Sets the machine's clock this many milliseconds ahead. The true time follows from the time since boot, which nobody can set.
clock() {
  local service now
  if [[ ! -e $dir/boot-time ]]; then
    for service in systemd-timesyncd chrony chronyd ntp ntpd ntpsec openntpd; do
      systemctl is-active --quiet $service 2>/dev/null || continue
      echo $service >>"$dir/stopped"
      systemctl stop $service || return
    done
    echo $(($(date +%s%3N) - $(millis_since_boot))) >"$dir/boot-time"
  fi
  now=$(($(<"$dir/boot-time") + $(millis_since_boot) + $1))
  date -s "@${now%???}.${now: -3}" >/dev/null
}

restore_clock() {
  [[ ! -e $dir/boot-time ]] || clock 0 || return
  [[ ! -e $dir/stopped ]] || systemctl start $(<"$dir/stopped") || return
  rm -f "$dir/boot-time" "$dir/stopped"
}

# guard LEASE SECONDS: heals everything and removes the server when its input ends, or has had no line for that long.
guard() {
  trap '' HUP PIPE
  echo $$ >"$dir/$1"
  echo "minos: leased"
  while read -rt "$2"; do :; done
  # Commands hold a shared lock on the lease, and do nothing once it is gone.
  exec 7<"$dir/$1"
  rm "$dir/$1"
  flock -w 30 7
  if [[ -e $dir/attached ]]; then signal CONT; else signal KILL; fi
  restore_clock || echo "minos: the clock is not restored"
  # Its output is kept back, since a reader that has gone would end it halfway.
  local left
  left=$(bash "$dir/heal" 2>&1)
  [[ -p $dir/starts ]] || rm -rf "$dir" || { sleep 1 && rm -rf "$dir"; }
  printf '%s\nminos: ended\n' "$left"
}

"$@"
