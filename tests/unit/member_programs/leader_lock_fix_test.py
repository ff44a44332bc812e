"""The fix for Patroni before 3.0.3, on a model of its etcd3 module."""

import pathlib
import runpy
from types import SimpleNamespace

import pytest

FIX = pathlib.Path(__file__).parents[3] / "core/plan/recipes/patroni/leader_lock_fix.py"


def patroni_module(keys, is_down=False):
    class Etcd3Client:
        def put(self, key, value, lease=None, retry=None):
            keys[key] = (value, lease)

        def txn(self, compare, success, retry=None):
            if is_down:
                raise ConnectionError
            held = keys.get(compare["key"])
            holds = not held if compare["target"] == "CREATE" else bool(held) and held[0] == compare["value"]
            if holds:
                put = success["request_put"]
                keys[put["key"]] = (put["value"], put["lease"])
            return holds

    class Etcd3:
        def _update_leader(self):
            """With a new lease, it writes the key, and reports success in any case."""
            try:
                Etcd3Client().put("leader", "pg1", "new", retry=None)
            except ConnectionError:
                pass
            return True

    module = SimpleNamespace(Etcd3Client=Etcd3Client, Etcd3=Etcd3, base64_encode=str)
    runpy.run_path(str(FIX))["protect_leader_key"](module)
    return module


@pytest.mark.parametrize(
    "before, is_down, succeeds",
    [
        ({"leader": ("pg2", "other")}, False, False),
        ({"leader": ("pg1", "old")}, False, True),
        ({}, False, True),
        ({}, True, False),
    ],
)
def test_the_leader_key_is_written_only_if_it_is_own_or_absent(before, is_down, succeeds):
    keys = dict(before)
    assert patroni_module(keys, is_down).Etcd3()._update_leader() is succeeds
    assert keys == ({"leader": ("pg1", "new")} if succeeds else before)


def test_other_writes_are_unchanged():
    keys = {"status": ("old", None)}
    module = patroni_module(keys)
    module.Etcd3()._update_leader()
    module.Etcd3Client().put("status", "new")
    assert keys["status"] == ("new", None)
