"""The secret stores of the desktop app. A scenario's secrets are a plain file, which is copied into the store and back."""

import base64
import ctypes
import ctypes.util
import hashlib
import json
import os
import re
import subprocess

from gi.repository import Gio, GLib

PASSPHRASE = "an elephant never forgets"


def project_id(project):
    text = project.read_text()
    return json.loads(text)["id"] if text.startswith("{") else re.search(r"^id: *['\"]?([\w-]+)", text, re.M)[1]


class EncryptedFile:
    """The format of core/secrets/sealed_box.cpp."""

    def __init__(self, home, environment):
        self.folder = home / "data/howdah/howdah/secrets"
        self.sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
        self.sodium.sodium_init()

    def keys(self, file):
        """The key of the content, and the proof of the passphrase."""
        size, argon2id = ctypes.c_ulonglong, 2
        master = ctypes.create_string_buffer(32)
        if self.sodium.crypto_pwhash(master, size(32), PASSPHRASE.encode(), size(len(PASSPHRASE)), base64.b64decode(file["salt"]),
                                     size(file["passes"]), size(file["memory"]), argon2id) != 0:
            raise RuntimeError("could not derive the key of the encrypted file")
        return [hashlib.blake2b(digest_size=32, key=master.raw, salt=bytes([purpose]), person=b"howdah01").digest() for purpose in (1, 2)]

    @staticmethod
    def head(file):
        owner = base64.b64encode(file["owner"].encode()).decode()
        return "howdah-sealed 2 argon2id {passes} {memory} {salt} {nonce} {proof} {0}".format(owner, **file).encode()

    def put(self, project, secrets):
        def text(data):
            return base64.b64encode(data).decode()

        file = {"howdah-sealed": 2, "passes": 1, "memory": 8192, "salt": text(os.urandom(16)), "nonce": text(os.urandom(24)),
                "owner": project_id(project)}
        key, proof = self.keys(file)
        file["proof"] = text(proof)
        head, content, size = self.head(file), secrets.read_bytes(), ctypes.c_ulonglong
        box = ctypes.create_string_buffer(len(content) + 16)
        self.sodium.crypto_aead_xchacha20poly1305_ietf_encrypt(box, None, content, size(len(content)), head, size(len(head)), None,
                                                               base64.b64decode(file["nonce"]), key)
        file["box"] = text(box.raw)
        file["sum"] = text(hashlib.blake2b(head + b" " + file["box"].encode(), digest_size=16).digest())
        self.folder.mkdir(parents=True, exist_ok=True)
        (self.folder / f"{file['owner']}.sealed").write_text(json.dumps(file))

    def get(self, project):
        file = json.loads((self.folder / f"{project_id(project)}.sealed").read_text())
        head, box, size = self.head(file), base64.b64decode(file["box"]), ctypes.c_ulonglong
        content = ctypes.create_string_buffer(len(box) - 16)
        if self.sodium.crypto_aead_xchacha20poly1305_ietf_decrypt(content, None, None, box, size(len(box)), head, size(len(head)),
                                                                  base64.b64decode(file["nonce"]), self.keys(file)[0]) != 0:
            raise RuntimeError(f"the secrets of {project} have another passphrase")
        return content.raw

    def close(self):
        pass


class Keychain:
    """A GNOME keyring on the desk's own bus, with the attributes and the encoding of QtKeychain."""

    def __init__(self, home, environment):
        self.daemon = subprocess.Popen(["gnome-keyring-daemon", "--foreground", "--components=secrets", "--unlock"],
                                       env=dict(environment, HOME=str(home)), stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
        self.daemon.stdin.write(PASSPHRASE.encode())
        self.daemon.stdin.close()
        subprocess.run(["gdbus", "wait", "--session", "--timeout", "30", "org.freedesktop.secrets"], check=True)
        self.bus = Gio.bus_get_sync(Gio.BusType.SESSION)
        self.session = self.call("", "Service.OpenSession", "(sv)", "plain", GLib.Variant("s", ""))[1]

    def call(self, path, method, signature, *arguments):
        interface, name = f"org.freedesktop.Secret.{method}".rsplit(".", 1)
        return self.bus.call_sync("org.freedesktop.secrets", "/org/freedesktop/secrets" + path, interface, name,
                                  GLib.Variant(signature, arguments), None, Gio.DBusCallFlags.NONE, -1).unpack()

    @staticmethod
    def attributes(project):
        return {"user": project_id(project), "server": "Howdah", "type": "base64", "xdg:schema": "org.qt.keychain"}

    def put(self, project, secrets):
        item = {"org.freedesktop.Secret.Item.Label": GLib.Variant("s", "Howdah"),
                "org.freedesktop.Secret.Item.Attributes": GLib.Variant("a{ss}", self.attributes(project))}
        self.call("/collection/login", "Collection.CreateItem", "(a{sv}(oayays)b)", item,
                  (self.session, b"", base64.b64encode(secrets.read_bytes()), "text/plain"), True)

    def get(self, project):
        items = self.call("", "Service.SearchItems", "(a{ss})", self.attributes(project))[0]
        (secret,) = self.call("", "Service.GetSecrets", "(aoo)", items, self.session)[0].values()
        return base64.b64decode(bytes(secret[2]))

    def close(self):
        self.daemon.terminate()
        self.daemon.wait()


class Command:
    """A secret manager that has a file for each project."""

    def __init__(self, home, environment):
        self.folder = home / "manager"
        self.folder.mkdir(exist_ok=True)
        script = self.folder / "command"
        script.write_text('cd "${0%/*}" && if [ "$1" = store ]; then cat >"$2"; else cat "$2" 2>/dev/null || echo {}; fi\n')
        setting = home / "config/howdah/secrets-command"
        setting.parent.mkdir(parents=True, exist_ok=True)
        setting.write_text(f"sh '{script}'\n")
        setting.chmod(0o600)

    def put(self, project, secrets):
        (self.folder / project_id(project)).write_bytes(secrets.read_bytes())

    def get(self, project):
        return (self.folder / project_id(project)).read_bytes()

    def close(self):
        (self.folder.parent / "config/howdah/secrets-command").unlink()


STORES = {"encrypted": EncryptedFile, "keychain": Keychain, "command": Command}


def site_files(project, secrets):
    """The project and its secrets file, and those of its other site if that is in the same folder."""
    own = project_id(project)
    others = [path for path in project.parent.glob("*.howdah") if own in path.read_text() and project_id(path) != own]
    return [(project, secrets)] + [(path, path.with_suffix(".secrets")) for path in others]
