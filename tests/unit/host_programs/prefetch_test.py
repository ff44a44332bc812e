"""Asynchronous replay across timeline switches, with the installed pgBackRest."""

import re

from conftest import Member, await_true, call, install_wal_command
from howdah.member.wal_transfer import workers_of
from howdah.restore.archive import fetch_command
from howdah.restore.order import RESTORE
from howdah.server.member import MEMBER


def test_a_replica_and_a_restore_cross_two_timeline_switches(start_member, monkeypatch):
    leader = start_member("archive_mode = on")
    root, config = leader.home.parent, leader.home / "pgbackrest.conf"
    config.write_text(f"[global]\nrepo1-path={root}/repo\nlock-path={root}\nspool-path={root}\nlog-level-file=off\nlog-level-console=info\ncompress-type=lz4\n"
                      f"[global:archive-get]\narchive-async=y\nprocess-max=4\n[demo]\npg1-path={leader.data}\npg1-socket-path={leader.home}\n")
    leader.call("pgbackrest", "--stanza=demo", "stanza-create")
    command = f"PGBACKREST_CONFIG={config} {install_wal_command(root)} demo"
    leader.sql(f"CREATE TABLE rows (n int); ALTER SYSTEM SET archive_command = '{command} archive-push %p'")
    leader.back_up()
    for timeline in (1, 2, 3):
        if timeline > 1:
            leader.stop()
            call("touch", leader.data / "standby.signal")
            leader.start()
            leader.sql("SELECT pg_promote()")
        leader.sql("INSERT INTO rows VALUES (1); SELECT pg_switch_wal();" * 12)
    leader.await_value("SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'", "0")

    def replay(name, signal, restore_command):
        call("touch", leader.home / "backup" / signal)
        server = Member(root / name, leader.home / "backup", f"archive_mode = off\nrestore_command = '{restore_command}'")
        (leader.home / "backup" / signal).unlink()
        try:
            server.await_value("SELECT count(*) FROM rows", "36")
        finally:
            server.stop("immediate")
            await_true(lambda: not any(str(root) in worker.file("cmdline") for worker in workers_of("archive-get")))

    replay("replica", "standby.signal", f"PGBACKREST_PG1_PATH={root}/replica/data {command} archive-get %f %p")
    assert len(re.findall("found .* asynchronously", (root / "replica/log").read_text())) >= 30
    call("mkdir", root / "scratch")
    monkeypatch.setattr(RESTORE, "stanza", "demo", raising=False)
    monkeypatch.setattr(MEMBER, "copy", f"{root}/restored/data", raising=False)
    environment = f"export PGBACKREST_CONFIG={config}; "
    replay("restored", "recovery.signal", environment + fetch_command(f"{root}/scratch"))
    assert (root / "scratch/archive/demo/in").exists()
