# TOKEN PORT...: listen.py for hosts without Python.
use strict;
use Socket qw(:DEFAULT IPPROTO_IPV6 IPV6_V6ONLY pack_sockaddr_in6 pack_sockaddr_in);
use IO::Select;
$| = 1;
$SIG{PIPE} = "IGNORE";
my ($token, @ports) = @ARGV;
my $pick = IO::Select->new;
for my $port (@ports) {
    my ($open, $why);
    for my $family (AF_INET6, AF_INET) {
        my $door;
        if (!socket($door, $family, SOCK_STREAM, 0)) { $why = $!; next }
        setsockopt($door, SOL_SOCKET, SO_REUSEADDR, 1);
        setsockopt($door, IPPROTO_IPV6, IPV6_V6ONLY, 0) if $family == AF_INET6;
        my $where = $family == AF_INET6 ? pack_sockaddr_in6($port, Socket::IN6ADDR_ANY) : pack_sockaddr_in($port, INADDR_ANY);
        if (bind($door, $where) && listen($door, 64)) { $pick->add($door); $open = 1; last }
        $why = $!;
    }
    print "closed $port $why\n" unless $open;
}
print "ready\n";
my $end = time + 20;
while (time < $end) {
    for my $door ($pick->can_read(0.25)) {
        accept(my $guest, $door) or next;
        syswrite($guest, "$token\n");
        close $guest;
    }
    print ".\n" or last;
}
