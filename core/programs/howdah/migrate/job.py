"""What the three programs of a migration share: prepare, transfer and cutover. The result of each is a line of JSON."""

import contextlib
import fcntl
import json
import time
from typing import Iterator

from howdah.migrate.order import own_file
from howdah.migrate.record import load_record, save_record
from howdah.process import Stop
from howdah.server.connection import Row


def print_result(result: Row) -> None:
    print("howdah-migration " + json.dumps(result))


@contextlib.contextmanager
def exclusively() -> Iterator[None]:
    """A preview that was canceled can still have the lock. The fact script holds it for a moment, to see whether a job is running."""
    with open(own_file("lock"), "w") as lock:
        for attempts_left in reversed(range(300)):
            with contextlib.suppress(BlockingIOError):
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            if not attempts_left:
                raise Stop("migration-failed", "another step of the migration is running")
            time.sleep(0.1)
        load_record()
        yield


@contextlib.contextmanager
def only_job() -> Iterator[None]:
    """Monitor shows the error of the last one."""
    with exclusively():
        save_record(error="")
        try:
            yield
        except Stop as stop:
            with contextlib.suppress(Stop):
                save_record(error="%s %s" % stop.args)
            raise
