# Slows the file system of one node down until it is ended: freezes it again and again, so that each
# write waits for the next moment in which it is not.
#
# slow-disk.pl FOLDER MILLIS     MILLIS: how long a write waits on average
use strict;
use warnings;

use constant { FREEZE => 0xc0045877, THAW => 0xc0045878, LOOP_MAJOR => 7, GAP => 0.005 };

my ($folder, $millis) = @ARGV;
open(my $disk, '<', $folder) or die "$folder: $!\n";
# This handle stays on the same file system, whatever is mounted later. Never that of the host.
die "$folder is not mounted\n" unless (((stat $disk)[0] >> 8) & 0xfff) == LOOP_MAJOR;

my $ended = 0;
$SIG{TERM} = $SIG{INT} = $SIG{HUP} = sub { $ended = 1 };
my $parent = getppid();
while (!$ended && getppid() == $parent) {
  ioctl($disk, FREEZE, 0) or die "freeze: $!\n";
  select(undef, undef, undef, 2 * $millis / 1000) unless $ended;
  ioctl($disk, THAW, 0) or die "thaw: $!\n";
  select(undef, undef, undef, GAP);
}
