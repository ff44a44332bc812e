"""Lets Patroni's own modules judge, in a process of their own.

`patroni --validate-config` is not used: it connects to etcd, and reports the ports of the running member as errors.
"""

import json
import re
import ssl
import sys
from typing import Any, Dict, List, Optional

from howdah.settings.config import CLUSTER, SYSTEM, Config, Patch, patched
from howdah.settings.scratch import CannotRun, call

LOAD = """
import sys
try:
    import patroni
except ImportError:
    sys.exit(3)
import patroni.psycopg
from patroni.config import Config
Config(sys.argv[1])
"""

# Patroni drops or corrects a value that it knows to be invalid, and passes some parameters on the command line.
TRANSFORM = """
import inspect, json, sys
from patroni.postgresql.config import ConfigHandler
from patroni.postgresql.validator import transform_postgresql_parameter_value as transform
version, known, values = json.load(sys.stdin)
more = [set(known)][:len(inspect.signature(transform).parameters) - 3]
options, written = ConfigHandler.CMDLINE_OPTIONS, []
for name, value in values:
    if name in options and not options[name][1](value):
        value = options[name][0]
    value = None if value is None else transform(version, name, value, *more)
    written.append(None if value is None else str(value))
json.dump([written, [name for name in options if name != "wal_keep_size"]], sys.stdout)
"""


def patroni_error(path: str) -> Optional[str]:
    """Why Patroni would not start with this file."""
    result = call([sys.executable, "-c", LOAD, path])
    if result.returncode == 3:
        raise CannotRun("Patroni's modules are not installed for " + sys.executable)
    # The frames of a traceback are indented. A YAML error continues with its position, which is indented too.
    lines = [line for line in result.stderr.splitlines() if not line.startswith(("  File", "    ", "Traceback"))]
    return " ".join(" ".join(lines[-4:]).split()) if result.returncode != 0 else None


def tls_error(document: Dict[str, Any]) -> Optional[str]:
    """Patroni loads these files with the same library."""
    for section, names in (("restapi", ("certfile", "keyfile", "cafile")), ("etcd3", ("cert", "key", "cacert"))):
        certificate, key, authority = ((document.get(section) or {}).get(name) for name in names)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        try:
            if certificate:
                context.load_cert_chain(certificate, key, password=lambda: b"")
            if authority:
                context.load_verify_locations(authority)
        except OSError as error:
            return "cannot load the TLS files of %s (%s, %s, %s): %s" % (section, certificate, key, authority, error)
    return None


def version_number(postgres: str) -> int:
    """As server_version_num. Patroni knows some parameters only from a minor release on."""
    found = re.match(r"\S+ \S+ (\d+)(?:\.(\d+))?", call([postgres, "--version"]).stdout)
    if not found:
        raise CannotRun("cannot read the version of " + postgres)
    return int(found.group(1)) * 10000 + int(found.group(2) or 0)


def as_patroni_applies(configs: List[Config], postgres: str) -> List[Config]:
    """Unchanged if Patroni cannot be asked. This takes longer than a trial that passes, so it follows a failure."""
    known = [line.partition("\t")[0].lower() for line in call([postgres, "--describe-config"]).stdout.splitlines()]
    values = [(name, value) for config in configs for (source, name), value in config.items() if source == CLUSTER]
    result = call([sys.executable, "-c", TRANSFORM], json.dumps([version_number(postgres), known, values]))
    if result.returncode != 0:
        return configs
    texts, options = json.loads(result.stdout)
    written = dict(zip(values, texts))
    overridden: Patch = {(SYSTEM, name): None for name in options}
    return [
        patched(config, {**overridden, **{key: written[key[1], config[key]] for key in config if key[0] == CLUSTER}})
        for config in configs
    ]
