"""A small data directory, a stand-in for pgBackRest, and the real archive_command and restore_command."""

import os
import pathlib
import struct
import subprocess
import tempfile
import unittest
import unittest.mock

from howdah.member.wal_directory import Wal

CORE = pathlib.Path(__file__).parents[3] / "core"
# It hangs while the test holds the lock on "outage".
PGBACKREST = """#!/bin/bash
while [[ $1 == --* ]]; do option=$1 && shift; done
[[ ! -e $ROOT/prefetch-fails || $option == --no-archive-async ]] || exit 82
echo "$1" >>"$ROOT/calls"
flock -s -w 100 "$ROOT/outage" true
case $1 in
    info) cat "$ROOT/info" ;;
    repo-ls) ls "$ROOT/${option#--}/$2" ;;
    archive-push) cp "$2" "$ROOT/repository/" || exit 103 ;;
    archive-get)
        [ -d "$ROOT/repository" ] || kill -KILL $$
        [ ! -e "$ROOT/slow" ] || for _ in {1..20}; do sleep 0.25 && echo >/dev/null; done
        cp "$ROOT/repository/$2" "$3" ;;
esac
"""
PROGRAM = """import runpy, sys
print(sys.argv[3:4], file=open(%r, "a"), flush=True)
sys.path.insert(0, %r)
runpy.run_module("howdah.member.wal_transfer", run_name="__main__")
"""
MIB = 1 << 20


def segment(number, timeline=1):
    return "%08X%016X" % (timeline, number)


def content(number, system=7):
    """Of a valid segment."""
    return struct.pack("=8xQ8xQI", number * MIB, system, MIB).ljust(MIB)


class WalFixture(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))).resolve()
        self.enterContext(
            unittest.mock.patch.dict(
                os.environ,
                ROOT=str(self.root),
                PATH=f"{self.root}/bin:{os.environ['PATH']}",
            )
        )
        for folder in ("repository", "data/pg_wal/archive_status", "data/pg_replslot"):
            (self.root / folder).mkdir(parents=True)
        self.put("bin/pgbackrest", PGBACKREST).chmod(0o755)
        self.put("bin/postgres", "#!/bin/sh\necho 1\n").chmod(0o755)  # max_wal_size
        self.put("data/postmaster.opts", f'{self.root}/bin/postgres "-D" "data"')
        self.put("data/global/pg_control", struct.pack("=Q32xQ", 7, 10 * MIB))
        self.put("program.py", PROGRAM % (str(self.root / "python-calls"), str(CORE / "programs")))
        script = (CORE / "plan/member_check/wal_command.sh").read_text().replace(". core/", f". {CORE}/")
        self.put("wal-command", f"program={self.root}/program.py\n{script}")
        self.outage = self.enterContext(open(self.root / "outage", "w"))
        self.wal = Wal("demo", str(self.root / "data"))

    def put(self, name, content):
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content.encode() if isinstance(content, str) else content)
        return path

    def add_wal(self, name, status, text=""):
        self.put("data/pg_wal/" + name, text or content(int(name[8:], 16)))
        self.put(f"data/pg_wal/archive_status/{name}.{status}", "")

    def call(self, *arguments):
        return subprocess.call(
            ["sh", self.root / "wal-command", "demo", *arguments],
            cwd=self.wal.data,
            timeout=60,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        )

    def get(self, name):
        status = self.call("archive-get", name, "pg_wal/RECOVERYXLOG")
        return status or (self.root / "data/pg_wal/RECOVERYXLOG").read_text("latin-1")
