"""The member check's settings, and its requests to etcd and Patroni."""

import base64
import http.client
import json
import ssl
import urllib.parse
from typing import Any, Dict, List, NamedTuple, Optional, Tuple


class Settings(NamedTuple):
    cluster: str
    member: str
    data: str
    port: int
    patroni_unit: str
    patroni_url: str
    etcd_urls: List[str]
    tls_files: List[str]  # the CA, the certificate and its key; empty without TLS
    archives: bool
    self_fencing: bool
    state_directory: str
    peer: Dict[str, Any] = {}  # the other site: see peerSettings() in core/plan/site; empty if there is none


def read_settings(path: str) -> Settings:
    with open(path, encoding="utf-8") as file:
        return Settings(**json.loads(file.read().partition("\n")[2]))  # the first line is a comment


def request(settings: Settings, url: str, body: Optional[Dict[str, Any]] = None, method: str = "POST", login: str = "", authority: str = "") -> Tuple[int, Any]:
    """The status and the JSON of the response. The status is 0 if there is none. `authority` replaces the cluster's CA file."""
    parts = urllib.parse.urlsplit(url)
    connection = http.client.HTTPConnection(parts.netloc, timeout=3)
    try:
        if settings.tls_files:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.load_verify_locations(authority or settings.tls_files[0])
            if not authority:
                context.load_cert_chain(settings.tls_files[1], settings.tls_files[2])
            connection = http.client.HTTPSConnection(parts.netloc, timeout=3, context=context)
        headers = {"Authorization": "Basic " + base64.b64encode(login.encode()).decode()} if login else {}
        connection.request(method if body else "GET", parts.path, json.dumps(body) if body else None, headers)
        response = connection.getresponse()
        return response.status, json.loads(response.read(1 << 22).decode())
    except (OSError, ValueError, http.client.HTTPException):
        return 0, {}
    finally:
        connection.close()


def encoded(**fields: str) -> Dict[str, Any]:
    return {name: base64.b64encode(text.encode()).decode() for name, text in fields.items()}


class Etcd:
    """Raises ConnectionError unless a member with quorum answers."""

    def __init__(self, settings: Settings) -> None:
        self.settings, self.preferred = settings, ""

    def call(self, method: str, **fields: str) -> Any:
        return self.send(method, encoded(**fields))

    def send(self, method: str, body: Dict[str, Any]) -> Any:
        for url in sorted(self.settings.etcd_urls, key=lambda each: each != self.preferred):
            status, answer = request(self.settings, "%s/v3/kv/%s" % (url, method), body)
            if status == 200:
                self.preferred = url
                return answer
        raise ConnectionError("no etcd member is responding")

    def get(self, key: str) -> str:
        return "".join(base64.b64decode(pair.get("value", "")).decode() for pair in self.call("range", key=key).get("kvs", []))

    def put(self, key: str, value: Dict[str, Any]) -> None:
        self.call("put", key=key, value=json.dumps(value))

    def replace(self, key: str, old: str, new: str) -> bool:
        """False if the key has another value."""
        comparison = dict(encoded(key=key, value=old), target="VALUE", result="EQUAL")
        return bool(self.send("txn", {"compare": [comparison], "success": [{"request_put": encoded(key=key, value=new)}]}).get("succeeded"))

    def below(self, directory: str) -> Dict[str, Any]:
        """By the rest of the key. Objects are parsed, and other values stay text."""
        found = {}
        for pair in self.call("range", key=directory + "/", range_end=directory + "0").get("kvs", []):
            key, value = (base64.b64decode(pair.get(part, "")).decode() for part in ("key", "value"))
            found[key[len(directory) + 1:]] = json.loads(value) if value.startswith("{") else value
        return found
