"""Which standby may skip the archive."""

from unittest import mock

import pytest

from howdah.member.stream_mark import StreamMark
from howdah.patroni import Status

CONFIG = {"synchronous_mode": "quorum", "maximum_lag_on_failover": 1 << 50}
KEYS = {
    "leader": "pg1",
    "config": CONFIG,
    "status": {"optime": 1 << 30},
    "sync": {"leader": "pg1", "sync_standby": "pg2"},
    "members/pg1": {"api_url": "http://pg1:8008/patroni"},
}
SEGMENT = 16 << 20


@pytest.mark.parametrize(
    "member, change, written, expected",
    [
        ("pg2", {}, SEGMENT, "renewed"),
        ("pg2", {}, SEGMENT + 8192, "renewed"),
        ("pg2", {}, 2 * SEGMENT, "removed"),
        ("pg2", {}, None, "left to expire"),
        ("pg1", {}, SEGMENT, "removed"),
        ("pg3", {}, SEGMENT, "removed"),
        ("pg2", {"leader": ""}, SEGMENT, "removed"),
        ("pg2", {"config": {"synchronous_mode": True}}, SEGMENT, "removed"),
        ("pg2", {"config": dict(CONFIG, synchronous_mode=False)}, SEGMENT, "removed"),
    ],
)
def test_only_a_synchronous_standby_that_keeps_up_is_marked(tmp_path, member, change, written, expected):
    settings = mock.Mock(member=member, cluster="demo", state_directory=str(tmp_path), data=str(tmp_path))
    settings.etcd.return_value.below.return_value = KEYS | change
    statuses = {"": Status(received_lsn=SEGMENT), "http://pg1:8008": Status(written_lsn=written)}
    settings.patroni = lambda url="": mock.Mock(status=lambda: statuses[url])
    mark = tmp_path / "streaming"
    mark.write_text("old")
    with mock.patch("howdah.member.stream_mark.postmaster_pid", return_value=77):
        StreamMark(settings, mock.Mock()).run()
    found = "removed" if not mark.exists() else "left to expire" if mark.read_text() == "old" else "renewed"
    assert found == expected
