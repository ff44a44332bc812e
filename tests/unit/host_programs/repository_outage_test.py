"""A real server and pgBackRest with two repositories, of which one fails."""

import pathlib
import re
import shutil
import subprocess
import sys

import pytest

from conftest import ACCOUNT, ENVIRONMENT, await_true, call, install_wal_command

pytestmark = pytest.mark.skipif(not shutil.which("pgbackrest"), reason="needs pgBackRest")
WATCH = """import sys, time
from howdah.member import repository_watch as module
module.STUCK_SECONDS = module.RETRY_SECONDS = 0.5
watch = module.RepositoryWatch("demo", sys.argv[1])
for _ in range(1500):
    watch.run(True, True)
    time.sleep(0.1)
"""


def environment_of(process):
    try:
        return (process / "environ").read_bytes()
    except OSError:
        return b""


@pytest.mark.parametrize("down, mode", [(1, "a-rwx"), (2, "-R a-w")])
def test_the_working_repository_stays_current_and_the_other_catches_up(start_member, down, mode):
    member = start_member("archive_mode = on")
    home = member.home
    variables = dict(PGBACKREST_CONFIG=f"{home}/pgbackrest.conf", HOWDAH_RUN=str(home), PYTHONPATH=str(home.parent))
    options = dict({"repo1-path": home / "1", "repo2-path": home / "2", "repo2-cipher-type": "aes-256-cbc", "repo2-cipher-pass": "test"},
                   **{name: home / name for name in ("spool-path", "lock-path", "log-path")})
    call("mkdir", home / "spool-path", home / "log-path", home / "member_check_demo")
    (home / "pgbackrest.conf").write_text("[global]\n" + "".join(f"{name}={value}\n" for name, value in options.items())
                                          + f"[global:archive-push]\narchive-async=y\njob-retry=0\n[demo]\npg1-path={member.data}\npg1-socket-path={home}\n")
    member.call("pgbackrest", "--stanza=demo", "stanza-create")
    environment = " ".join(f"{name}={value}" for name, value in variables.items())
    member.sql(f"ALTER SYSTEM SET archive_command = '{environment} {install_wal_command(home.parent)} demo archive-push %p'; SELECT pg_reload_conf()")

    def write(count):
        return set(member.sql("SELECT FROM txid_current(), pg_logical_emit_message(true, 'a', 'b'); SELECT pg_walfile_name(pg_switch_wal());" * count).split())

    def stored(number):
        return {path.name[:24] for path in (home / str(number)).glob("archive/demo/*/*/*") if re.fullmatch(r"\w{24}-\w{40}\.gz", path.name)}

    first = write(1)
    await_true(lambda: first <= stored(1) & stored(2))
    call("chmod", *mode.split(), home / str(down))
    watch = subprocess.Popen([sys.executable, "-B", "-c", WATCH, member.data], env=dict(ENVIRONMENT, **variables), cwd="/", **ACCOUNT)
    try:
        names = write(3)
        await_true((home / "member_check_demo/separate/active").exists)
        names |= write(12)
        await_true(lambda: names <= stored(3 - down))
        assert all((member.data / f"pg_wal/archive_status/{name}.ready").exists() for name in names)

        call("chmod", "u+rwx", home / str(down))
        call("chmod", "-R", "u+w", home / str(down))
        await_true(lambda: not list(member.data.glob("pg_wal/archive_status/*.ready")), 30)
        assert names <= stored(down)
        await_true(lambda: not (home / "member_check_demo/separate/active").exists())
        last = write(1)
        await_true(lambda: last <= stored(1) & stored(2))
    finally:
        watch.kill()
        watch.wait()
        member.stop("immediate")
        # pgBackRest's asynchronous process outlives the server, and would write into the directory while it is removed.
        await_true(lambda: not any(str(home).encode() in environment_of(process) for process in pathlib.Path("/proc").glob("[0-9]*")))
