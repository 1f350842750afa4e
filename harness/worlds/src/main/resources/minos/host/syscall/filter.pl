# filter.pl SOCKET PRCTL,SECCOMP,SENDMSG FILTER PROGRAM WORD...
# Installs a seccomp filter, given in hex, sends its listener to Minos at SOCKET, and becomes the program. Needs only perl-base.
use strict;
use warnings;

my ($path, $numbers, $hex, $program, @words) = @ARGV;
my ($prctl, $seccomp, $sendmsg) = map { $_ + 0 } split /,/, $numbers;
my ($AF_UNIX, $SOCK_DGRAM, $SOL_SOCKET, $SCM_RIGHTS) = (1, 2, 1, 1);
my ($SET_MODE_FILTER, $SPEC_ALLOW, $NEW_LISTENER, $WAIT_KILLABLE, $SET_NO_NEW_PRIVS) = (1, 4, 8, 32, 38);

socket(my $minos, $AF_UNIX, $SOCK_DGRAM, 0) or die "socket: $!\n";
connect($minos, pack('S Z108', $AF_UNIX, $path)) or die "$path: $!\n";

my $code = pack('H*', $hex);
my $filter = pack('S x6 P', length($code) / 8, $code);

# Since Linux 5.19, a signal need not interrupt a call that is held.
sub install {
    my $listener = syscall($seccomp, $SET_MODE_FILTER, $SPEC_ALLOW | $NEW_LISTENER | $WAIT_KILLABLE, $filter);
    return $listener >= 0 ? $listener : syscall($seccomp, $SET_MODE_FILTER, $SPEC_ALLOW | $NEW_LISTENER, $filter);
}

# Only root may keep set-uid programs working.
my $listener = install();
if ($listener < 0) {
    syscall($prctl, $SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    $listener = install();
}
$listener >= 0 or die "seccomp: $!\n";

my $byte = 'x';
my $data = pack('P Q', $byte, 1);
my $rights = pack('Q i i i x4', 20, $SOL_SOCKET, $SCM_RIGHTS, $listener);
my $message = pack('Q L x4 P Q P Q i x4', 0, 0, $data, 1, $rights, length $rights, 0);
syscall($sendmsg, fileno $minos, $message, 0) == 1 or exit 126;

delete $ENV{PERL_BADLANG};
exec {$program} @words or die "$program: $!\n";
