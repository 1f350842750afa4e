# Calls on files, for the tests to string together. A call that fails is skipped. The numbers are those of x86-64.
use strict;
use warnings;
use Fcntl;
use IO::Handle;

my ($MMAP, $MSYNC, $READ, $FDATASYNC, $FALLOCATE, $SYNC_FILE_RANGE) = (9, 26, 0, 75, 285, 277);
my ($O_DSYNC, $MS_SYNC, $READ_WRITE, $MAP_SHARED, $WRITE_AND_WAIT) = (0x1000, 4, 3, 1, 7);

# Files stay open, since XFS writes a truncated one back when it is closed.
my @files;

sub with {
    my ($name, $flags, $action) = @_;
    sysopen(my $file, $name, $flags) or return;
    push @files, $file;
    return $action->($file);
}

sub put {
    my ($name, $flags, $at, $text) = @_;
    return with($name, O_WRONLY | $flags, sub { sysseek($_[0], $at, 0); syswrite($_[0], $text) });
}

sub append { my ($name, $text) = @_; return put($name, O_CREAT | O_APPEND, 0, $text) }
sub append_dsync { my ($name, $text) = @_; return put($name, O_CREAT | O_APPEND | $O_DSYNC, 0, $text) }
sub replace { my ($name, $text) = @_; return put($name, O_CREAT | O_TRUNC, 0, $text) }
sub overwrite { my ($name, $at, $text) = @_; return put($name, 0, $at, $text) }
sub overwrite_dsync { my ($name, $at, $text) = @_; return put($name, $O_DSYNC, $at, $text) }
sub fsync { my ($name) = @_; return with($name, O_RDONLY, sub { $_[0]->sync }) }
sub fdatasync { my ($name) = @_; return with($name, O_RDONLY, sub { syscall($FDATASYNC, fileno $_[0]) }) }
sub allocate { my ($name, $size) = @_; return with($name, O_WRONLY, sub { syscall($FALLOCATE, fileno $_[0], 0, 0, $size) }) }

sub mapping {
    my ($name) = @_;
    return with($name, O_RDWR, sub { syscall($MMAP, 0, 1 << 20, $READ_WRITE, $MAP_SHARED, fileno $_[0], 0) }) // 0;
}

# Perl cannot store at an address, but it can read from a pipe to there.
sub store {
    my ($address, $text) = @_;
    pipe(my $from, my $to) or die "pipe: $!\n";
    syswrite($to, $text);
    return syscall($READ, fileno $from, $address, length $text);
}

sub msync { my ($address, $bytes) = @_; return syscall($MSYNC, $address, $bytes, $MS_SYNC) }

# What the kernel may do at any time.
sub commit_journal { append('commit', 'x'); return fsync('commit') }
sub write_back { my ($name) = @_; return with($name, O_RDONLY, sub { syscall($SYNC_FILE_RANGE, fileno $_[0], 0, 0, $WRITE_AND_WAIT) }) }
