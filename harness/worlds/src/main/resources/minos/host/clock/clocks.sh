# Prints what clocks a process has that launch.sh has started, next to the true ones:
#
#   clocks TRUE SHOWN TRUE   wall clocks in microseconds, read one after the other
#   rate SHOWN TRUE          how many seconds passed on both monotonic clocks meanwhile
#   timer TRUE TRUE          when a wait of as many seconds as the argument says began and ended
#
# With the argument 0.0, only the first line. Without LD_PRELOAD a process has the true clocks.
export LC_ALL=C
now() { date +%s%6N; }
true_now() { LD_PRELOAD= date +%s%6N; }

echo "clocks $(true_now) $(now) $(true_now)"
[ "$1" = 0.0 ] && exit

# dd prints how long it took, by its own clock, which begins when its pipe is opened. Both pipes are
# opened at the same time, once both processes wait for that.
folder=$(mktemp -d)
mkfifo "$folder/shown" "$folder/true"
dd if="$folder/shown" of=/dev/null 2> "$folder/shown.log" &
LD_PRELOAD= dd if="$folder/true" of=/dev/null 2> "$folder/true.log" &
LD_PRELOAD= sleep 0.05
exec 3> "$folder/shown" 4> "$folder/true"
LD_PRELOAD= sleep "$1" 3>&- 4>&-
exec 3>&- 4>&-
wait
took() { sed -n 's/.* copied, \([^ ]*\) s,.*/\1/p' "$1"; }
echo "rate $(took "$folder/shown.log") $(took "$folder/true.log")"
rm -r "$folder"

began=$(true_now)
sleep "$1"
echo "timer $began $(true_now)"
