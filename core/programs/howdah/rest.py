"""HTTP requests with JSON bodies, for Patroni and etcd. No proxy is used."""

import base64
import http.client
import json
import ssl
import urllib.parse
from typing import Any, Dict, NamedTuple, Optional

Json = Dict[str, Any]
MAX_RESPONSE_BYTES = 4 << 20


class Tls(NamedTuple):
    """For https URLs. The files are read for each request, because a deployment may replace them."""

    authority: str = ""  # empty: those of the system
    certificate: str = ""
    key: str = ""
    checks_name: bool = True


class Response(NamedTuple):
    status: int  # 0 if there is no response
    text: str  # the body, or why there is no response

    def json(self) -> Json:
        """Empty unless the body is a JSON object."""
        try:
            body = json.loads(self.text)
        except ValueError:
            return {}
        return body if isinstance(body, dict) else {}


def open_connection(url: urllib.parse.SplitResult, tls: Tls, seconds: float) -> http.client.HTTPConnection:
    if url.scheme != "https":
        return http.client.HTTPConnection(url.netloc, timeout=seconds)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = tls.checks_name
    if tls.authority:
        context.load_verify_locations(tls.authority)
    else:
        context.load_default_certs()
    if tls.certificate:
        context.load_cert_chain(tls.certificate, tls.key)
    return http.client.HTTPSConnection(url.netloc, timeout=seconds, context=context)


def request(method: str, url: str, tls: Tls, seconds: float, body: Optional[Json] = None, login: str = "") -> Response:
    """`login` is USER:PASSWORD."""
    parts = urllib.parse.urlsplit(url)
    headers = {"Authorization": "Basic " + base64.b64encode(login.encode()).decode()} if login else {}
    try:
        connection = open_connection(parts, tls, seconds)
        try:
            connection.request(method, parts.path, None if body is None else json.dumps(body), headers)
            response = connection.getresponse()
            return Response(response.status, response.read(MAX_RESPONSE_BYTES).decode("utf-8", "replace"))
        finally:
            connection.close()
    except (OSError, ValueError, http.client.HTTPException) as error:
        return Response(0, str(error))
