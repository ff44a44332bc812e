"""A client of etcd's JSON gateway."""

import base64
import json
from typing import Any, Dict, List

from howdah.rest import Json, Tls, request


def encoded(**fields: str) -> Json:
    return {name: base64.b64encode(text.encode()).decode() for name, text in fields.items()}


def decoded(pair: Json, field: str) -> str:
    return base64.b64decode(pair.get(field, "")).decode()


def key_range(directory: str) -> Json:
    return encoded(key=directory + "/", range_end=directory + "0")


class Etcd:
    """Every method raises ConnectionError unless a member with quorum responds. The lease "0" is none."""

    def __init__(self, urls: List[str], tls: Tls, seconds: float = 3) -> None:
        self.urls, self.tls, self.seconds = urls, tls, seconds
        self.preferred = ""

    def call(self, path: str, body: Json) -> Json:
        errors = []
        for url in sorted(self.urls, key=lambda each: each != self.preferred):
            response = request("POST", "%s/v3/%s" % (url, path), self.tls, self.seconds, body)
            answer = response.json()
            if response.status == 200 and answer:
                self.preferred = url
                return answer
            errors.append("%s: %s" % (url, answer.get("message") or response.text[:200]))
        raise ConnectionError("no etcd member is responding (%s)" % "; ".join(sorted(errors)))

    def get(self, key: str) -> str:
        """Empty if the key does not exist."""
        return "".join(decoded(pair, "value") for pair in self.call("kv/range", encoded(key=key)).get("kvs", []))

    def below(self, directory: str, revision: str = "") -> Dict[str, Any]:
        """By the rest of the key. Values that are JSON are parsed if they are objects; the others stay text."""
        body = dict(key_range(directory), revision=revision) if revision else key_range(directory)
        pairs = self.call("kv/range", body).get("kvs", [])
        texts = {decoded(pair, "key")[len(directory) + 1 :]: decoded(pair, "value") for pair in pairs}
        return {key: json.loads(text) if text.startswith("{") else text for key, text in texts.items()}

    def put(self, key: str, text: str, lease: str = "0") -> None:
        self.call("kv/put", dict(encoded(key=key, value=text), lease=lease))

    def create(self, key: str, text: str, lease: str) -> bool:
        """False if the key exists."""
        return self.put_if(dict(encoded(key=key), target="CREATE", create_revision=0), key, text, lease)

    def replace(self, key: str, old: str, new: str) -> bool:
        """False if the key has another value."""
        return self.put_if(dict(encoded(key=key, value=old), target="VALUE", result="EQUAL"), key, new, "0")

    def put_if(self, comparison: Json, key: str, text: str, lease: str) -> bool:
        put = {"request_put": dict(encoded(key=key, value=text), lease=lease)}
        return bool(self.call("kv/txn", {"compare": [comparison], "success": [put]}).get("succeeded"))

    def delete_if(self, key: str, text: str) -> bool:
        """False if the key has another value, or none."""
        comparison = dict(encoded(key=key, value=text), target="VALUE", result="EQUAL")
        body = {"compare": [comparison], "success": [{"request_delete_range": encoded(key=key)}]}
        return bool(self.call("kv/txn", body).get("succeeded"))

    def update(self, deleted: List[str], written: Dict[str, str]) -> None:
        """In one transaction."""
        steps = [{"request_delete_range": encoded(key=key)} for key in deleted]
        steps += [{"request_put": encoded(key=key, value=text)} for key, text in written.items()]
        self.call("kv/txn", {"success": steps})

    def delete_below(self, directory: str) -> None:
        self.call("kv/deleterange", key_range(directory))

    def grant_lease(self, seconds: int) -> str:
        return str(self.call("lease/grant", {"TTL": seconds})["ID"])

    def renew_lease(self, lease: str) -> bool:
        """False if it is known to have expired."""
        answer = self.call("lease/keepalive", {"ID": lease})
        return "result" not in answer or bool(answer["result"].get("TTL"))
