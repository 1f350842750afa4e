# Opens connections to peers, says a word by each, and waits for their ends: one process, since a
# busy machine would take longer to start one for each than they last.
#
# probe.pl SECONDS PORT CONNECTIONS IP...
use strict;
use warnings;
use Fcntl;
use Socket;

my ($left, $port, $each, @peers) = @ARGV;
$SIG{PIPE} = 'IGNORE';
my %silent;    # by descriptor, until it has spoken
my %open;
for my $ip (@peers) {
  for (1 .. $each) {
    socket(my $s, PF_INET, SOCK_STREAM, 0) or die "socket: $!";
    fcntl($s, F_SETFL, O_NONBLOCK);
    connect($s, sockaddr_in($port, inet_aton($ip)));
    $open{ fileno($s) } = $s;
    # At once where that can be: a peer that refuses ends the connection before long.
    $silent{ fileno($s) } = $s unless syswrite($s, "minos\n");
  }
}
while (%open && $left > 0) {
  my ($readable, $writable) = ('', '');
  vec($readable, $_, 1) = 1 for keys %open;
  vec($writable, $_, 1) = 1 for keys %silent;
  (my $ready, $left) = select($readable, $writable, undef, $left);
  last if $ready < 0;
  for my $fd (keys %open) {
    syswrite(delete $silent{$fd}, "minos\n") if $silent{$fd} && vec($writable, $fd, 1);
    next unless vec($readable, $fd, 1);
    delete $silent{$fd}, delete $open{$fd} unless sysread($open{$fd}, my $answer, 4096);
  }
}
