"""When the leader restores a synchronous_node_count that a lost host has left raised."""

import time
from unittest import mock

import pytest

from howdah.member.temporary_settings import TemporarySettingsWatch


@pytest.mark.parametrize(
    "is_primary, kept, patches",
    [
        (True, {"expires": 1, "synchronous_node_count": 2}, [{"synchronous_node_count": 2, "howdah_temporary": None}]),
        (True, {"expires": 1}, [{"synchronous_node_count": None, "howdah_temporary": None}]),
        (True, {"expires": time.time() + 86400}, []),
        (True, None, []),
        (False, {"expires": 1}, []),
    ],
)
def test_only_the_primary_restores_it_and_only_after_its_expiry(is_primary, kept, patches):
    settings = mock.Mock()
    settings.patroni_file.return_value = {"restapi": {"authentication": {"username": "a", "password": "b"}}}
    patroni = settings.patroni.return_value
    patroni.config.return_value = {"synchronous_node_count": 3, "howdah_temporary": kept}
    TemporarySettingsWatch(settings, mock.Mock(is_primary=lambda: is_primary)).run()
    assert patroni.send.call_args_list == [mock.call("PATCH", "/config", patch) for patch in patches]
