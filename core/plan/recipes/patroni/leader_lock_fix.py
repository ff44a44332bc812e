# Written by Howdah.
"""Python loads this file as sitecustomize when Patroni starts.

Before 3.0.3, a former leader whose view of etcd is out of date overwrites the leader key of its successor, which is
then rewound and loses its commits. With this file, Patroni writes that key only if it has it, or if nobody does.
"""

import os
import threading
from typing import Any


def protect_leader_key(etcd3: Any) -> None:
    plain_put, plain_update = etcd3.Etcd3Client.put, etcd3.Etcd3._update_leader
    update = threading.local()

    def put(client: Any, key: str, value: str, lease: Any = None, *revisions: Any, **options: Any) -> Any:
        if not getattr(update, "is_running", False):
            return plain_put(client, key, value, lease, *revisions, **options)
        update.has_key = False  # Patroni ignores an error of this request
        pair = {"key": etcd3.base64_encode(key), "value": etcd3.base64_encode(value)}
        is_own = dict(pair, target="VALUE")
        is_absent = {"key": pair["key"], "target": "CREATE", "create_revision": 0}
        update.has_key = any(
            client.txn(condition, {"request_put": dict(pair, lease=lease)}, options.get("retry"))
            for condition in (is_own, is_absent)
        )
        return update.has_key

    def update_leader(dcs: Any) -> bool:
        update.is_running = update.has_key = True
        try:
            return bool(plain_update(dcs) and update.has_key)
        finally:
            update.is_running = False

    etcd3.Etcd3Client.put, etcd3.Etcd3._update_leader = put, update_leader


def main() -> None:
    from patroni.version import __version__  # type: ignore

    os.environ.pop("PYTHONPATH", None)  # PostgreSQL would inherit it
    if [int(part) for part in __version__.split(".")[:3]] < [3, 0, 3]:
        from patroni.dcs import etcd3  # type: ignore

        protect_leader_key(etcd3)


if __name__ == "sitecustomize":
    main()
