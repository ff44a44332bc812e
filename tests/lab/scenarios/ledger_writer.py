"""HOST PORT FIRST, or URI - FIRST: inserts numbered rows into the table ledger, each over a new connection, for at most four hours.

Prints a line for each acknowledged row: its number, when it was sent and acknowledged, and the server's address, major version and timeline.
A row does not wait for the previous one, and has no time limit, so a late acknowledgment from a server that hung is recorded too.
"""

import sys
import threading
import time

import psycopg2

INSERT = """INSERT INTO ledger VALUES (%s) RETURNING host(inet_server_addr()), current_setting('server_version_num')::int / 10000,
    left(pg_walfile_name(pg_current_wal_lsn()), 8)"""

SERVER = sys.argv[1] if sys.argv[2] == "-" else "host=%s port=%s user=app dbname=app connect_timeout=3" % (sys.argv[1], sys.argv[2])


def insert(number):
    try:
        connection = psycopg2.connect(SERVER)
    except psycopg2.Error:
        return
    try:
        connection.autocommit = True
        cursor = connection.cursor()
        sent = time.time()
        cursor.execute(INSERT, [number])
        sys.stdout.write("%d %.3f %.3f %s %d %s\n" % (number, sent, time.time(), *cursor.fetchone()))
        sys.stdout.flush()
    except psycopg2.Error:
        pass
    finally:
        connection.close()


end = time.monotonic() + 4 * 3600
number = int(sys.argv[3])
while time.monotonic() < end:
    number += 1
    thread = threading.Thread(target=insert, args=[number], daemon=True)
    thread.start()
    thread.join(2)
    time.sleep(0.3)
