# forward.pl OWN_PORT ADDRESS:PORT
# Carries connections from a port of 127.0.0.1 to a server. kubectl port-forward reaches only that address, and gives up when a
# connection is refused or reset, so this accepts all and ends them gently.
use strict;
use warnings;
use IO::Select;
use IO::Socket::INET;

$SIG{CHLD} = $SIG{PIPE} = 'IGNORE';
my ($own, $target) = @ARGV;
my $listener = IO::Socket::INET->new(LocalAddr => "127.0.0.1:$own", Listen => 128, ReuseAddr => 1) or die "$own: $!\n";
while (1) {
  my $client = $listener->accept or next;
  next if fork // 1;
  if (my $server = IO::Socket::INET->new(PeerAddr => $target)) {
    setsockopt($_, 6, 1, 1) for $client, $server;    # TCP_NODELAY
    my $both = IO::Select->new($client, $server);
    CARRY: while (1) {
      for my $from ($both->can_read) {
        sysread($from, my $bytes, 65536) or last CARRY;
        print { $from == $client ? $server : $client } $bytes or last CARRY;
      }
    }
  }
  shutdown($client, 1);
  1 while sysread($client, my $rest, 65536);
  exit;
}
