"""A member's restore_command under a real standby, because it relies on the order in which PostgreSQL requests files."""

from conftest import Member, call

PGBACKREST = """#!/bin/bash
[ "$1" != version ] || exec echo pgBackRest 2.55.1
exec cp "${0%/*}/archive/${*: -2:1}" "${*: -1}"
"""


def test_a_standby_skips_what_the_old_leader_archived_after_the_failover(member, request):
    root = member.home.parent
    (root / "pgbackrest").write_text(PGBACKREST)
    (root / "pgbackrest").chmod(0o755)
    call("mkdir", root / "archive")

    def start_standby(name, upstream, settings=""):
        standby = Member(root / name, member.home / "backup", f"primary_conninfo = 'host={upstream.home}'\n{settings}")
        request.addfinalizer(lambda: standby.stop("immediate"))
        return standby

    def archive_row(name):
        segment = member.sql(f"INSERT INTO rows VALUES ('{name}'); SELECT pg_walfile_name(pg_switch_wal())")
        call("cp", member.data / "pg_wal" / segment, root / "archive")

    member.sql("CREATE TABLE rows (name text)")
    member.back_up()
    call("touch", member.home / "backup/standby.signal")
    leader = start_standby("leader", member)
    archive_row("archived")
    member.sql("INSERT INTO rows VALUES ('before')")
    leader.await_value("SELECT count(*) FROM rows", "2")
    leader.sql("SELECT pg_promote(); INSERT INTO rows VALUES ('new'); CHECKPOINT")  # recycles the first segment
    call("cp", leader.data / "pg_wal/00000002.history", root / "archive")
    archive_row("abandoned")

    replica = start_standby("replica", leader, f"restore_command = 'PATH={root}:$PATH PYTHONPATH={root} python3 -B -m howdah.member.wal_transfer demo archive-get %f %p'")
    replica.await_value("SELECT count(*) FROM rows", "3")
    assert replica.sql("SELECT name FROM rows ORDER BY 1").split() == ["archived", "before", "new"]
