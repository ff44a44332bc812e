"""HOST PORT FIRST [SESSIONS], or URI - FIRST: inserts numbered rows into the table ledger, for at most four hours.

Prints a line for each acknowledged row: its number, when it was sent and acknowledged, and the server's address, major version and timeline.
A row has no time limit, so a late acknowledgment from a server that hung is recorded too.

By default, each row has a new connection, and does not wait for the previous one. Each of SESSIONS inserts up to 50 rows a second, and
reconnects at once after an error. It also does so after 50 rows, because a postmaster that hangs affects only new connections.
"""

import itertools
import sys
import threading
import time

import psycopg2

INSERT = """INSERT INTO ledger VALUES (%s) RETURNING host(inet_server_addr()), current_setting('server_version_num')::int / 10000,
    left(pg_walfile_name(pg_current_wal_lsn()), 8)"""

SERVER = sys.argv[1] if sys.argv[2] == "-" else "host=%s port=%s user=app dbname=app connect_timeout=3" % (sys.argv[1], sys.argv[2])
NUMBERS = itertools.count(int(sys.argv[3]) + 1)
SESSIONS = int(sys.argv[4]) if sys.argv[4:] else 0
END = time.monotonic() + 4 * 3600


def insert(count: int) -> None:
    try:
        connection = psycopg2.connect(SERVER)
    except psycopg2.Error:
        return
    try:
        connection.autocommit = True
        cursor = connection.cursor()
        for number in itertools.islice(NUMBERS, count):
            sent = time.time()
            cursor.execute(INSERT, [number])
            sys.stdout.write("%d %.3f %.3f %s %d %s\n" % (number, sent, time.time(), *cursor.fetchone()))
            sys.stdout.flush()
            time.sleep(0.02)
    except psycopg2.Error:
        pass
    finally:
        connection.close()


def keep_session() -> None:
    while time.monotonic() < END:
        insert(50)
        time.sleep(0.05)


for _ in range(SESSIONS):
    threading.Thread(target=keep_session).start()
while not SESSIONS and time.monotonic() < END:
    thread = threading.Thread(target=insert, args=[1], daemon=True)
    thread.start()
    thread.join(2)
    time.sleep(0.3)
