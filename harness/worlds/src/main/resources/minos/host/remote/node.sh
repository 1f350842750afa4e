# shellcheck shell=bash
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
    # shellcheck disable=SC2013 # these names have no spaces
    for at in $(grep -ls "^Max file locks  *$(<"$dir/mark") " /proc/[0-9]*/limits); do is_root[${at//[^0-9]/}]=1; done
  fi
  for at in /proc/[0-9]*/stat; do
    read -r line 2>/dev/null <"$at" || continue
    pid=${line%% *}
    # shellcheck disable=SC2086 # splits the fields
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

# attach SOCKET...: takes the process that listens at the first of these addresses, written as in /proc/net/tcp, for the server.
# Prints its id and its name.
attach() {
  local socket here state inode oldest
  for socket; do
    oldest=$(while read -r _ here _ state _ _ _ _ _ inode _; do
      [[ $state == 0A && $here == "$socket" ]] || continue
      find /proc/[0-9]*/fd -lname "socket:\[$inode\]" 2>/dev/null | cut -d/ -f3
    done < <(cat /proc/net/tcp*) | sort -n | head -1)
    [[ $oldest ]] || continue
    touch "$dir/attached" && echo "$oldest" >"$dir/first" && echo "$oldest $(<"/proc/$oldest/comm")"
    return
  done
  return 1
}

# resolve ROOT PATH: prints the file that a process with this root finds at the path. The kernel would follow an absolute link from our root.
resolve() {
  local found='' rest=$2/ part target links=0
  while [[ $rest ]]; do
    part=${rest%%/*} rest=${rest#*/}
    if [[ $part == .. ]]; then
      found=${found%/*}
    elif [[ $part && -L $1$found/$part ]]; then
      ((++links <= 40)) && target=$(readlink "$1$found/$part") || return
      [[ $target != /* ]] || found=
      rest=$target/$rest
    elif [[ $part && $part != . ]]; then
      found+=/$part
    fi
  done
  echo "$1${found:-/}"
}

millis_since_boot() {
  local seconds
  read -r seconds _ </proc/uptime
  echo $((10#${seconds/./} * 10))
}

# The true time follows from the time since boot, which nobody can set.
set_clock() {
  local now=$(($(<"$dir/boot-time") + $(millis_since_boot) + $1))
  date -s "@${now%???}.${now: -3}" >/dev/null
}

# Sets the machine's clock this many milliseconds ahead. The time comes from bash, since not every date can print milliseconds.
clock() {
  local service
  if [[ ! -e $dir/stopped ]]; then
    : >"$dir/stopped"
    for service in systemd-timesyncd chrony chronyd ntp ntpd ntpd-rs ntpsec openntpd; do
      systemctl is-active --quiet $service 2>/dev/null || continue
      echo $service >>"$dir/stopped"
      systemctl stop $service || return
    done
  fi
  [[ -e $dir/boot-time ]] || echo $((${EPOCHREALTIME/[.,]/} / 1000 - $(millis_since_boot))) >"$dir/boot-time"
  set_clock "$1"
}

# Starts the time synchronisation even if the clock cannot be set, since that corrects it, too.
restore_clock() {
  local status=0 services=()
  if [[ ! -e $dir/boot-time ]] || set_clock 0; then
    rm -f "$dir/boot-time"
  else
    echo "minos: the clock is not restored"
    status=1
  fi
  [[ ! -e $dir/stopped ]] || mapfile -t services <"$dir/stopped"
  if ((${#services[@]})) && ! systemctl start "${services[@]}"; then
    echo "minos: the time synchronisation is off; run systemctl start ${services[*]}"
    return 1
  fi
  rm -f "$dir/stopped"
  return $status
}

# Keeps writing files whose names reach the disk at once, while their contents wait in the page cache. Ends with their folder.
write_unsynced() {
  local number
  for number in {1..1500}; do
    echo x >"$dir/unsynced/$number" && sync "$dir/unsynced" || return
    sleep 0.2
  done
}

# Prints the root folder of a process that has this first line in its mountinfo; ours for an empty line.
root_of() {
  local at line
  [[ $1 ]] || { echo / && return; }
  for at in /proc/[0-9]*; do
    read -r line 2>/dev/null <"$at/mountinfo" && [[ $line == "$1" ]] && echo "$at/root" && return
  done
  return 1
}

# Runs the heal of a custom fault. Its file has a line each for root_of, the user and the groups, and then the script.
run_heal() {
  local mount user groups root ids=()
  { read -r mount && read -r user && read -r groups; } <"$1"
  root=$(root_of "$mount") || { echo "the container of the server is not visible" && return 1; }
  [[ $user == 0:* ]] || ids=("--userspec=$user" "--groups=${groups// /,}")
  timeout -k 1 30 env -i "PATH=$PATH" chroot "${ids[@]}" "$root" sh -c "$(tail -n +4 "$1")"
}

heal_custom_faults() {
  local file
  for file in "$dir"/heals/*; do
    [[ -e $file ]] || continue
    # The end of a login may send one SIGTERM to all its processes. The output goes to a file, which a daemon may keep open.
    { run_heal "$file" || { (($? == 128 + 15)) && run_heal "$file"; }; } </dev/null >"$dir/heal-output" 2>&1 7<&- 8>&- ||
      echo "minos: the 'heal' of a custom fault failed: $(tail -1 "$dir/heal-output")"
    rm "$file"
  done
}

# Ends the faults that Minos itself injects; prints the rules that remain.
heal_built_in_faults() {
  signal CONT
  restore_clock
  bash "$dir/heal"
}

# Custom faults are healed last, since their commands may need the network and the server.
clean_up() {
  heal_built_in_faults
  heal_custom_faults
  [[ -e $dir/attached ]] || signal KILL
  [[ ! -e $dir/private ]] || xargs -0r rm -f <"$dir/private"
}

# recover same-run|new-run: does what an earlier guard could not, since it was killed or the machine lost its power.
recover() {
  local boot
  # Process 1 tells one boot of a container from the next.
  boot="$(</proc/sys/kernel/random/boot_id) $(cut -d' ' -f22 /proc/1/stat)"
  # Process ids and the time since boot mean nothing after another boot.
  [[ -e $dir/boot && $(<"$dir/boot") == "$boot" ]] || rm -f "$dir"/{first,attached,boot-time}
  rm -f "$dir"/lease-*
  if [[ $1 == same-run ]]; then
    heal_built_in_faults
    [[ -e $dir/attached ]] || signal KILL
  else
    clean_up
    rm -rf "$dir"/{data,unsynced,private}
  fi
  rm -f "$dir"/{first,exit,attached}
  echo "$boot" >"$dir/boot"
}

# Returns when the input ends, or has had no line for this many seconds. The timeout of read alone would follow the wall clock.
await_silence() {
  local heard left
  heard=$(millis_since_boot)
  while left=$(($1 * 1000 + heard - $(millis_since_boot))) && ((left > 0)); do
    if read -rt $((left / 1000 + 1)); then heard=$(millis_since_boot); elif (($? <= 128)); then return; fi
  done
}

# guard LEASE SECONDS: heals everything and removes the server when its input ends, or has had no line for that long.
guard() {
  # systemd may send SIGTERM when the login ends, which is just when the guard is needed.
  trap '' HUP PIPE TERM
  echo $$ >"$dir/$1"
  echo "minos: leased"
  await_silence "$2"
  # Commands hold a shared lock on the lease, and do nothing once it is gone.
  exec 7<"$dir/$1"
  rm "$dir/$1"
  flock -w 35 7
  # Its output is kept back, since a reader that has gone would end it halfway.
  local left
  left=$(clean_up 2>&1)
  # If 'off' shuts the machine down in order, the server must find its data again, or the store would be blamed.
  [[ -p $dir/starts || -e $dir/unsynced ]] || rm -rf "$dir" || { sleep 1 && rm -rf "$dir"; }
  printf '%s\nminos: ended\n' "$left"
}

"$@"
