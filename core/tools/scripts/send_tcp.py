# HOST PORT: sends stdin and prints the response.
import socket, sys
link = socket.create_connection((sys.argv[1], int(sys.argv[2])))
link.sendall(sys.stdin.buffer.read())
sys.stdout.buffer.write(link.makefile("rb").read())
