"""NAME=HOST:PORT…: one writer for each target inserts numbered rows into the table chaos, for at most four hours.

Prints a JSON line for each acknowledged row. A row has no time limit, so a late acknowledgment is recorded too. The writer
`endpoint` opens a connection for each row, and `session` keeps one open to the same target.
"""

import itertools
import json
import sys
import threading
import time

import psycopg2

INSERT = """INSERT INTO chaos VALUES (%s) RETURNING host(inet_server_addr()), txid_current() %% (1::bigint << 32),
    left(pg_walfile_name(pg_current_wal_lsn()), 8), current_setting('synchronous_standby_names') <> ''"""
NUMBERS = itertools.count(int(time.time()) * 1000)
END = time.monotonic() + 4 * 3600


def insert(name, target, count, pause):
    host, port = target.split(":")
    connection, opened = None, time.time()
    try:
        # Like an application, it notices a dead server.
        connection = psycopg2.connect(
            host=host, port=port, user="app", dbname="app", connect_timeout=3, keepalives_idle=10, keepalives_interval=3
        )
        connection.autocommit = True
        cursor = connection.cursor()
        for _ in range(count):
            row = {"event": "row", "writer": name, "n": next(NUMBERS), "sent": time.time()}
            cursor.execute(INSERT, [row["n"]])
            server, xid, timeline, synchronous = cursor.fetchone()
            row.update(at=time.time(), server=server, xid=xid, timeline=int(timeline, 16), synchronous=synchronous)
            sys.stdout.write(json.dumps(dict(row, connection=opened)) + "\n")
            sys.stdout.flush()
            time.sleep(pause)
    except psycopg2.Error:
        pass
    finally:
        if connection:
            connection.close()


def write(name, target):
    is_session = name == "session"
    while time.monotonic() < END:
        thread = threading.Thread(target=insert, args=[name, target, 10**5 if is_session else 1, 0.5], daemon=True)
        thread.start()
        thread.join(None if is_session else 4)
        time.sleep(0.3 if name == "endpoint" else 2)


for argument in sys.argv[1:]:
    threading.Thread(target=write, args=argument.split("=")).start()
