# SOCKET: prints HAProxy's statistics.
import socket, sys
link = socket.socket(socket.AF_UNIX)
link.connect(sys.argv[1])
link.sendall(b"show stat\n")
while True:
    data = link.recv(65536)
    if not data:
        break
    sys.stdout.buffer.write(data)
