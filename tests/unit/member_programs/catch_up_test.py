"""When a new replica ends its replay, with a fake server and a fake clock."""

from unittest import mock

import pytest

from howdah.member import catch_up

MIB = 1 << 20


@pytest.mark.parametrize(
    "written, replayed, seconds",
    [(1, 2, 10_000 - 32), (2, 2, catch_up.GAIN_SECONDS + 1), (3, 2, catch_up.GAIN_SECONDS + 1)],
)
def test_it_continues_only_while_it_gains_on_the_leader(written, replayed, seconds):
    clock = mock.Mock(now=0)
    clock.monotonic = lambda: clock.now

    def sleep(duration):
        clock.now += duration
        assert clock.now < 20_000

    clock.sleep = sleep
    with mock.patch.multiple(
        catch_up,
        time=clock,
        Wal=mock.DEFAULT,
        Meter=mock.DEFAULT,
        Activity=lambda *_, **__: mock.Mock(is_stalled=bool),
        replayed_lsn=lambda *_: clock.now * replayed * MIB,
        read_cluster=lambda *_: mock.Mock(leader_lsn=(10_000 + clock.now * written) * MIB),
    ):
        catch_up.follow(mock.Mock(), mock.Mock(poll=lambda: None), 0, 10_000 * MIB)
    assert clock.now == seconds
