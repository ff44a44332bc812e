"""Calls the REST API of a Patroni that another tool has configured, with the certificates and the login of that configuration.

    scheme PORT                                   prints http or https
    send PORT ADDRESS                             sends the request on stdin, and prints the response
    get PORT ADDRESS SECONDS [FRAME PATH]...      prints each frame, followed by the response for its path

Root reads only /proc. The program then becomes the user that runs Patroni, before it opens a file that the configuration names.
Runs on Python 3.6 and later.
"""

import base64
import glob
import importlib
import os
import pwd
import socket
import ssl
import sys
from typing import Any, Dict, List, NamedTuple, Optional

Settings = Dict[str, Any]


class Process(NamedTuple):
    arguments: List[str]
    environment: Dict[str, str]
    directory: str
    uid: int


def words_of(path: str) -> List[str]:
    with open(path, "rb") as file:
        return [os.fsdecode(word) for word in file.read().split(b"\0") if word]


def listening_sockets(port: int) -> List[str]:
    sockets = []
    for table in filter(os.path.exists, ("/proc/net/tcp", "/proc/net/tcp6")):
        with open(table) as file:
            for fields in map(str.split, file):
                if fields[3] == "0A" and fields[1].endswith(":%04X" % port):
                    sockets.append("socket:[%s]" % fields[9])
    return sockets


def process_at(path: str, sockets: List[str]) -> Optional[Process]:
    try:
        with open(path + "/comm") as name:
            if not name.read().startswith(("patroni", "python", "platform-python")):
                return None
        if not any(os.path.basename(os.path.realpath(link)) in sockets for link in glob.glob(path + "/fd/*")):
            return None
        with open(path + "/status") as status:
            uid = next(int(line.split()[1]) for line in status if line.startswith("Uid:"))
        environment = dict(word.partition("=")[::2] for word in words_of(path + "/environ"))
        return Process(words_of(path + "/cmdline"), environment, os.readlink(path + "/cwd"), uid)
    except OSError:  # it has ended
        return None


def become_patroni(port: int) -> Process:
    sockets = listening_sockets(port)
    process = next(filter(None, (process_at(path, sockets) for path in glob.glob("/proc/[0-9]*"))), None)
    if not process:
        sys.exit("no Patroni listens on port %d" % port)
    account = pwd.getpwuid(process.uid)
    if os.getuid() != process.uid:
        os.initgroups(account.pw_name, account.pw_gid)
        os.setgid(account.pw_gid)
        os.setuid(process.uid)
    os.chdir(process.directory)
    # PyYAML may be installed only in Patroni's virtual environment, or for its user.
    for prefix in os.path.dirname(os.path.dirname(process.arguments[0])), account.pw_dir + "/.local":
        sys.path += glob.glob(prefix + "/lib*/python3*/site-packages")
    return process


def read_settings(process: Process) -> Dict[str, Settings]:
    """The sections restapi and ctl, from the sources that Patroni reads, in its order."""
    yaml = importlib.import_module("yaml")
    texts = [process.environment.get("PATRONI_CONFIGURATION", "")]
    path = process.arguments[-1]
    if os.path.basename(path) != "patroni" and os.path.exists(path):
        files = sorted(glob.glob(path + "/*.yml") + glob.glob(path + "/*.yaml")) if os.path.isdir(path) else [path]
        texts = []
        for name in files:
            with open(name, encoding="utf-8") as file:
                texts.append(file.read())
    try:
        documents = [yaml.safe_load(text) or {} for text in texts]
    except yaml.YAMLError:  # its message would quote the file
        sys.exit("the configuration of Patroni is not valid YAML")
    sections: Dict[str, Settings] = {"restapi": {}, "ctl": {}}
    for name, section in sections.items():
        for document in documents:
            section.update(document.get(name) or {})
        section.update(section.pop("authentication", None) or {})
        prefix = "PATRONI_%s_" % name.upper()
        section.update(
            (key[len(prefix) :].lower(), value) for key, value in process.environment.items() if key.startswith(prefix)
        )
    return sections


def login_of(sections: Dict[str, Settings]) -> str:
    for section in sections["ctl"], sections["restapi"]:
        if section.get("username") and section.get("password"):
            return "%(username)s:%(password)s" % section
        if section.get("auth"):
            return str(section["auth"])
    return ""


def connect(sections: Dict[str, Settings], address: str, port: int, seconds: Optional[float]) -> socket.socket:
    link = socket.create_connection((address, port), seconds)
    peer = link.getpeername()[0]
    if peer != link.getsockname()[0] and not peer.startswith("127."):
        sys.exit("%s is not an address of this host" % address)
    if not sections["restapi"].get("certfile"):
        return link
    # The connection does not leave this host, and Patroni's configuration need not name the CA of its own certificate.
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    if sections["restapi"].get("verify_client") in ("optional", "required"):
        client = sections["ctl"] if sections["ctl"].get("certfile") else sections["restapi"]
        context.load_cert_chain(client["certfile"], client.get("keyfile"), str(client.get("keyfile_password") or ""))
    return context.wrap_socket(link)


def exchange(link: socket.socket, request: bytes) -> bytes:
    response = b""
    with link:
        link.sendall(request)
        try:
            for data in iter(lambda: link.recv(65536), b""):
                response += data
        except OSError:
            if not response:
                raise
    return response


def main(mode: str, port: str, address: str = "", seconds: str = "", *requests: str) -> None:
    sections = read_settings(become_patroni(int(port)))
    if mode == "scheme":
        print("https" if sections["restapi"].get("certfile") else "http")
    elif mode == "send":
        request = sys.stdin.buffer.read()
        login = login_of(sections)
        if login and b"\r\nAuthorization: " not in request.partition(b"\r\n\r\n")[0]:
            header = b"\r\nAuthorization: Basic " + base64.b64encode(login.encode()) + b"\r\n"
            request = request.replace(b"\r\n", header, 1)
        sys.stdout.buffer.write(exchange(connect(sections, address, int(port), None), request))
    else:
        for frame, path in zip(requests[::2], requests[1::2]):
            request = ("GET %s HTTP/1.0\r\n\r\n" % path).encode()
            response = exchange(connect(sections, address, int(port), float(seconds)), request)
            sys.stdout.buffer.write(b"\n" + frame.encode() + b"\n" + response)
            sys.stdout.buffer.flush()


try:
    main(*sys.argv[1:])
except OSError as error:
    sys.exit(str(error))
