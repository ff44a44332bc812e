# HOST PORT: sends stdin over TLS and prints the response. Descriptor 3 has the CA, or nothing for the CAs of the system.
import socket, ssl, sys
ca = open(3).read().strip()
trust = ssl.create_default_context(cadata=ca or None)
trust.verify_flags &= ~getattr(ssl, "VERIFY_X509_STRICT", 0)
try:
    with socket.create_connection((sys.argv[1], int(sys.argv[2])), 5) as link:
        link.settimeout(15)
        with trust.wrap_socket(link, server_hostname=sys.argv[1]) as tls:
            tls.sendall(sys.stdin.buffer.read())
            while True:
                data = tls.recv(65536)
                if not data:
                    break
                sys.stdout.buffer.write(data)
except OSError as error:
    sys.exit(str(error))
