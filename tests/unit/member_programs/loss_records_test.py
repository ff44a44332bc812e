"""Which losses the members record in etcd, and how an acknowledgment reaches all of them."""

import json
import pathlib
import types

import pytest

from howdah.etcd import Etcd, decoded, encoded
from howdah.member import loss_records
from howdah.member.check import MemberCheck
from howdah.member.losses import Report
from howdah.member.settings import read_settings

SETTINGS = pathlib.Path(__file__).parents[2] / "cases/promises/stored/5e7c190b/member-check.conf"
REPORT = Report(1, 0x800, lost=2, transactions=[{"xid": 7}, {"xid": 8}], waited=True)


class RevisionedEtcd(Etcd):
    """Keeps every revision, as etcd does until it compacts them."""

    def __init__(self):
        self.revisions, self.compacted, self.is_down = [{}], 0, False

    def call(self, path, body):
        if self.is_down:
            raise ConnectionError("no etcd member is responding")
        if path == "kv/txn":
            is_new = decoded(body["compare"][0], "key") not in self.revisions[-1]
            if is_new:
                self.call("kv/put", body["success"][0]["request_put"])
            return {"succeeded": is_new}
        key, revision = decoded(body, "key"), int(body.get("revision", len(self.revisions) - 1))
        if path == "kv/put":
            self.revisions.append({**self.revisions[-1], key: decoded(body, "value")})
            return {}
        assert path == "kv/range"
        if revision < self.compacted:
            raise ConnectionError("etcdserver: mvcc: required revision has been compacted")
        return {
            "kvs": [
                dict(encoded(key=name, value=text), create_revision=[name in old for old in self.revisions].index(True))
                for name, text in self.revisions[revision].items()
                if name == key or key < name < decoded(body, "range_end")
            ]
        }


class Members:
    def __init__(self, directory):
        self.directory, self.etcd = directory, RevisionedEtcd()
        (directory / "00000002.history").write_text("1\t0/800\tno recovery target specified\n")

    def start(self, name, reports=()):
        """After a reboot."""
        state = self.directory / ("%s-%d" % (name, len(list(self.directory.iterdir()))))
        state.mkdir()
        check = MemberCheck(read_settings(SETTINGS)._replace(member=name, state_directory=str(state)))
        check.loss_records.etcd, check.losses.system, check.losses.reports = self.etcd, 9, list(reports)
        return check

    def elect(self, standbys="pg2", quorum=0, mode="on", is_manual=False, is_compacted=False):
        """pg2 follows pg1, and changes the keys as Patroni does."""
        keys = [("config", {"synchronous_mode": mode})]
        keys += [("sync", {"leader": "pg1", "sync_standby": standbys, "quorum": quorum})]
        keys += [("failover", {"member": "pg2"} if is_manual else {}), ("leader", "pg2")]
        keys += [("failover", {}), ("sync", {"leader": "pg2", "sync_standby": None})]
        for key, value in keys:
            self.etcd.put("/service/east/" + key, value if key == "leader" else json.dumps(value))
        self.etcd.compacted = len(self.etcd.revisions) - 1 if is_compacted else 0
        wal = types.SimpleNamespace(system=9, newest_timeline=lambda: 2, file=lambda name: str(self.directory / name))
        self.start("pg2").loss_records.note_election(wal)


@pytest.fixture
def members(tmp_path):
    return Members(tmp_path)


def published(check):
    """The state of each record, and the value of each metric."""
    check.loss_records.due = 0
    check.share_losses()
    check.write_state()
    lines = pathlib.Path(check.settings.state_directory, "metrics.prom").read_text().splitlines()
    figures = [int(line.split()[-1]) for line in lines if line.startswith("howdah_member_commits_lost{")]
    return [record["state"] for record in check.state["loss_records"]], figures


def request_acknowledgment(check, name="9-1-2048"):
    pathlib.Path(check.settings.state_directory, "acknowledge-" + name).touch()


@pytest.mark.parametrize(
    "election",
    [{}, {"is_manual": True}, {"mode": "quorum", "standbys": "pg2,pg3", "quorum": 1}],
    ids=str,
)
def test_commits_that_waited_for_the_new_leader_are_no_loss(members, election):
    members.elect(**election)
    assert published(members.start("pg1", [REPORT])) == (["unconfirmed"], [])


@pytest.mark.parametrize(
    "election",
    [
        {"mode": "off"},
        {"standbys": None, "is_manual": True},
        {"standbys": "pg3", "is_manual": True},
        {"mode": "quorum", "standbys": "pg2,pg3", "quorum": 1, "is_manual": True},
        {"is_compacted": True},
    ],
    ids=str,
)
def test_any_other_election_makes_them_a_loss(members, election):
    members.elect(**election)
    assert published(members.start("pg1", [REPORT])) == (["open"], [2])


@pytest.mark.parametrize("member, report", [("pg1", REPORT._replace(waited=False)), ("pg3", REPORT)])
def test_an_election_covers_only_commits_that_waited_on_its_former_leader(members, member, report):
    members.elect()
    assert published(members.start(member, [report])) == (["open"], [2])


def test_an_election_that_nobody_has_noted_makes_a_loss_after_a_while(members, monkeypatch):
    check = members.start("pg1", [REPORT, Report(2, 0x900), Report(3, 0xA00, unknown="space")])
    assert published(check) == ([], [])
    monkeypatch.setattr(loss_records, "ELECTION_SECONDS", 0)
    assert published(check) == (["open"], [2])


def test_a_loss_outlasts_its_report_and_an_acknowledgment_a_reboot(members):
    first, second = REPORT._replace(waited=False), REPORT._replace(timeline=2, lost=3, waited=False)
    published(members.start("pg1", [first]))
    published(members.start("pg2", [second]))
    check = members.start("pg3")
    assert published(check) == published(members.start("pg1")) == (["open", "open"], [2, 3])

    members.etcd.is_down = True
    request_acknowledgment(check)
    request_acknowledgment(check, "9-5-2048")
    with pytest.raises(ConnectionError):
        published(check)
    assert [record["state"] for record in check.loss_records.records] == ["open", "open"]
    members.etcd.is_down = False
    assert published(check) == published(members.start("pg1", [first])) == (["acknowledged", "open"], [0, 3])
    assert not list(members.directory.glob("*/acknowledge-*"))


def test_only_closed_records_are_omitted(members, monkeypatch):
    monkeypatch.setattr(loss_records, "REPORTED_CLOSED_RECORDS", 1)
    check = members.start("pg1", [REPORT._replace(timeline=number, waited=False) for number in range(1, 5)])
    request_acknowledgment(check, "9-3-2048")
    request_acknowledgment(check, "9-4-2048")
    assert published(check)[0] == ["open", "open", "acknowledged"]
