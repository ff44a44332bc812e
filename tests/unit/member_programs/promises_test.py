"""What earlier releases have stored on a member. See tests/cases/promises/README.md."""

import hashlib
import json
import os
import pathlib
import tarfile
from unittest import mock

import pytest

from howdah.member import losses
from howdah.member.backlog import ends_in
from howdah.member.backlog_watch import archive_backlog
from howdah.member.check import MemberCheck
from howdah.member.evidence import Activity, Evidence
from howdah.member.fence import Fence
from howdah.member.final_wal import FinalWal, directory_of, read_final_wal
from howdah.member.settings import read_settings
from howdah.member.wal_directory import Wal, waiting_in
from howdah.settings.config import Member
from howdah.settings.started import last_started
from howdah.site.state import Peer, followed_hosts, is_promoted_by_hand, is_standby, is_superseded, state_of

STORED = pathlib.Path(__file__).parents[2] / "cases/promises/stored/5e7c190b"
LOSSES = STORED.with_name("1fa67a03")


def stored(name):
    return json.loads((STORED / name).read_text())


def test_a_member_check_keeps_the_state_of_its_fence_and_backlog(tmp_path):
    settings = read_settings(STORED / "member-check.conf")._replace(state_directory=str(tmp_path))
    assert (settings.member, settings.self_fencing, list(settings.peer.members)) == ("pg1", True, ["pg4"])
    for name, key in (("state-after-fence.json", "fence"), ("state-with-backlog.json", "backlog")):
        (tmp_path / "state.json").write_text((STORED / name).read_text())
        MemberCheck(settings).write_state()
        assert json.loads((tmp_path / "state.json").read_text())[key] == stored(name)[key] != {}


def test_the_record_of_a_fence_outlasts_a_reboot():
    record, evidence = stored("member-check-record.json"), Evidence(0)
    evidence.add_sample(Activity(standby=True), 0)
    fence = Fence(read_settings(STORED / "member-check.conf"), evidence, {})
    fence.etcd = mock.Mock(below=lambda _: {"pg1": record})
    fence.publish()
    key, text = fence.etcd.put.call_args.args
    assert key == "/howdah/east/member-check/pg1"
    assert json.loads(text) | {"time": record["time"]} == record


def test_the_sites_keep_their_roles():
    primary, standby = stored("primary-site.json"), stored("standby-site.json")
    assert (is_standby(primary), is_promoted_by_hand(primary), len(followed_hosts(standby))) == (False, False, 3)
    assert state_of(primary).generation == state_of(standby).generation == 1798883545
    assert not is_superseded(primary, Peer({}, "", standby))


def test_the_backlog_is_archived_unchanged(tmp_path, monkeypatch):
    with tarfile.open(STORED / "wal-backlog.tar.gz") as archive:
        archive.extractall(tmp_path)
    (tmp_path / "pgbackrest").write_text('#!/bin/bash\nsha1sum <"${*: -1}" >>"$0.pushed"\n')
    (tmp_path / "pgbackrest").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    files = sorted(tmp_path.glob("wal_transfer_east/backlog-*/*"))
    checksums = [hashlib.sha1(file.read_bytes()).hexdigest() for file in files]
    wal = Wal("east", f"{tmp_path}/data_east")
    archive_backlog(wal.pgbackrest(), wal.backlog, ends_in(wal.file("00000006.history")), set())
    assert (tmp_path / "pgbackrest.pushed").read_text().split()[::2] == checksums
    assert (len(checksums), waiting_in(wal.backlog)) == (4, [])


@pytest.fixture
def former_leader(tmp_path, monkeypatch):
    """Its copies have not expired, and its disk has space."""
    with tarfile.open(LOSSES / "final-wal.tar.gz") as archive:
        archive.extractall(tmp_path)
    for directory in tmp_path.glob("wal_transfer_east/final-*"):
        os.utime(directory)
    monkeypatch.setattr(losses, "is_space_short", lambda *_: False)
    return Wal("east", f"{tmp_path}/data_east")


def test_the_copies_of_the_final_wal_are_found(former_leader):
    assert [read_final_wal(directory_of(former_leader, timeline)) for timeline in range(1, 8)] == [
        FinalWal(run=1799076236.7298214, failure=""),
        FinalWal(run=1799076237.9030607, failure=""),
        FinalWal(run=1799076239.0152245, failure="space"),
        FinalWal(run=1799076240.1203504, failure="rewound"),
        FinalWal(run=1799076241.2682793, failure=""),
        FinalWal(run=1799076242.44125, failure=""),
        FinalWal(run=1799076243.8078938, failure=""),
    ]


def test_a_member_check_publishes_the_stored_reports_and_keeps_their_wal(former_leader, tmp_path):
    def files():
        return {path: path.read_bytes() for path in tmp_path.glob("wal_transfer_east/final-*/*")}

    before = files()
    settings = read_settings(STORED / "member-check.conf")
    check = MemberCheck(settings._replace(data=former_leader.data, state_directory=str(tmp_path)))
    check.losses.run()
    check.write_state()
    assert json.loads((tmp_path / "losses.json").read_text()) == json.loads((LOSSES / "losses.json").read_text())
    state = json.loads((LOSSES / "state-with-losses.json").read_text())
    assert json.loads((tmp_path / "state.json").read_text())["losses"] == state["losses"]
    assert (len(before), files()) == (18, before)


def test_a_copy_without_a_report_is_passed_to_pg_waldump(former_leader, monkeypatch):
    """Only the pg_waldump of PostgreSQL 15 can decode it."""
    dump_wal = mock.Mock(return_value=[])
    monkeypatch.setattr(losses, "dump_wal", dump_wal)
    report = losses.update_reports(former_leader, mock.Mock())[-1]
    assert (report.timeline, report.fork) == (7, 0x18001C0)
    dump_wal.assert_called_once_with(former_leader, directory_of(former_leader, 7), ["000000070000000000000018"])


def test_the_last_started_settings_replace_the_present_ones():
    member = Member("demo", str(STORED.with_name("7060efd5")), "", 5432, "")
    present = {("local", "port"): "5432", ("cluster", "max_connections"): "1", ("system", "timezone"): "Europe/Berln"}
    assert last_started(member, present) == {
        ("local", "port"): "5432",
        ("cluster", "app.city"): "Köln",
        ("cluster", "log_line_prefix"): "%m it's \\ #",
        ("cluster", "max_connections"): "150",
        ("system", "work_mem"): "8MB",
        ("hba", ""): "local all all trust\nhost app app 192.0.2.0/24 scram-sha-256",
    }
