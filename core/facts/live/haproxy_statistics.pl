# SOCKET: prints HAProxy's statistics.
socket(S, AF_UNIX, SOCK_STREAM, 0) and connect(S, pack_sockaddr_un(shift)) or exit 1;
syswrite(S, "show stat\n"); print while <S>
