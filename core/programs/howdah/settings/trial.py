"""Tries the changes of a deployment on one member. core/plan/trial.h describes the output.

The request has `before` (the key postgresql of the dynamic configuration, if it is known), the keys of patch_in(),
`reset` (ALTER SYSTEM settings that the deployment resets), `dropped_slots`, and the new text of `patroni` and
`pgbackrest`, each if it changes. With `is_step`, a refusal is an error, and so is what needs confirmation.
With `is_new`, the member has no data yet.
"""

import os
import re
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, Dict, List, NamedTuple, Optional

from howdah.process import Stop, unwind_on_sigterm
from howdah.settings.ask_patroni import as_patroni_applies, patroni_error
from howdah.settings.blame import findings_of
from howdah.settings.config import BASE, CLUSTER, SYSTEM, Config, Member, describe, differences
from howdah.settings.config import parameters_of, patched, read_config
from howdah.settings.live import query
from howdah.settings.request import PLACES, patch_in, read_request
from howdah.settings.scratch import CannotRun, Scratch, call, scratch_of

ORDERS = [PLACES]
SESSIONS_SQL = "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'"
# A TLS file with a relative path comes with the base backup.
FILE_IN_DATA = re.compile(r'(certificate|key|list|parameters) file "[^/]')


class Verdict(NamedTuple):
    kind: str
    program: str
    setting: str
    message: str


def prepared_transaction_verdicts(member: Member, config: Config, former: Config) -> List[Verdict]:
    """They are in the WAL, so the scratch server cannot be given them."""
    name = "max_prepared_transactions"
    old, new = (parameters_of(each).get(name, "0") for each in (former, config))
    if old == new or not new.isdigit():
        return []
    count = int(
        query(member, "SELECT count(*) FROM pg_prepared_xacts") or len(os.listdir(member.data + "/pg_twophase"))
    )
    message = "the server would not start, because it has %d prepared transactions" % count
    return [Verdict("refused", "PostgreSQL", describe((CLUSTER, name), config), message)] if count > int(new) else []


def connection_verdicts(scratch: Scratch, config: Config, former: Config) -> List[Verdict]:
    """A lower limit must leave room for the sessions that are open now."""
    changed = [
        key for key in differences(config, former) if key[1].endswith(("max_connections", "reserved_connections"))
    ]
    if not changed:
        return []
    config, former = as_patroni_applies([config, former], scratch.program("postgres"))
    if scratch.judge_files(config) is not None:
        return []
    limit = scratch.client_connections()
    sessions = int(query(scratch.member, SESSIONS_SQL) or 0)
    if sessions < limit or scratch.judge_files(former) is not None or scratch.client_connections() <= limit:
        return []
    message = "only %d connections would remain for clients, but %d sessions are open" % (limit, sessions)
    return [Verdict("harmful", "PostgreSQL", describe(changed[0], config), message)]


def first_start_verdicts(scratch: Scratch, request: Dict[str, Any]) -> List[Verdict]:
    """Only what stops a start or a login: a new member must get the values that its cluster already has."""
    scratch.use_empty_data()
    former = patched(read_config(scratch.member), {(BASE, ""): None})
    config = patched(former, patch_in(request, former))
    return [
        Verdict("refused", "PostgreSQL", describe(key, config) if key else "", failure.message)
        for failure, key, is_new in findings_of(scratch, config, former)
        if is_new and failure.is_fatal and not FILE_IN_DATA.search(failure.message)
    ]


def postgres_verdicts(scratch: Scratch, request: Dict[str, Any]) -> List[Verdict]:
    if request.get("is_new"):
        return first_start_verdicts(scratch, request)
    former = read_config(scratch.member, request.get("before"))
    config = patched(former, patch_in(request, former))
    config = patched(config, {(SYSTEM, name): None for name in request.get("reset", [])})
    if config == former:
        return []
    verdicts = prepared_transaction_verdicts(scratch.member, config, former)
    verdicts += connection_verdicts(scratch, config, former)
    for failure, key, is_new in findings_of(scratch, config, former):
        if is_new or failure.is_fatal:
            kind = "existing" if not is_new else "refused" if failure.is_fatal else "harmful"
            verdicts.append(Verdict(kind, "PostgreSQL", describe(key, config) if key else "", failure.message))
    if scratch.skipped and not verdicts:
        verdicts.append(Verdict("skipped", "PostgreSQL", "", scratch.skipped))
    return verdicts


def pgbackrest_error(cluster: str, path: str) -> Optional[str]:
    """Its help validates the options of a command, and contacts no repository."""
    for command in ("archive-push", "archive-get", "backup", "restore"):
        result = call(["pgbackrest", "--config=" + path, "--stanza=" + cluster, "help", command])
        error = re.search(r"ERROR: \[\d+\]: (.*)", result.stdout + result.stderr)
        if result.returncode != 0 and error:
            return error.group(1)
    return None


def file_verdicts(program: str, judge: Callable[[str], Optional[str]], new: str, old: str, text: str) -> List[Verdict]:
    with open(new, "w", encoding="utf-8") as file:
        file.write(text)
    error = judge(new)
    if not error:
        return []
    error = error.replace(new, old)
    return [Verdict("existing" if error == judge(old) else "refused", program, "", error)]


def verdicts_of(member: Member, request: Dict[str, Any]) -> List[Verdict]:
    verdicts: List[Verdict] = []
    with scratch_of(member, request.get("dropped_slots")) as scratch, ThreadPoolExecutor(3) as pool:
        running = {"PostgreSQL": pool.submit(postgres_verdicts, scratch, request)}
        files: Dict[str, Any] = {
            "Patroni": (patroni_error, scratch.directory + "/patroni.yml", member.patroni_file),
            "pgBackRest": (
                lambda path: pgbackrest_error(member.cluster, path),
                scratch.directory + "/pgbackrest.conf",
                "/etc/pgbackrest.conf",
            ),
        }
        for program, (judge, new, old) in files.items():
            if program.lower() in request:
                running[program] = pool.submit(file_verdicts, program, judge, new, old, request[program.lower()])
        for program, result in running.items():
            try:
                verdicts += result.result()
            except (CannotRun, OSError) as error:
                verdicts.append(Verdict("skipped", program, "", str(error)))
    return verdicts


def main() -> None:
    unwind_on_sigterm()
    os.umask(0o077)
    request = read_request()
    try:
        verdicts = verdicts_of(PLACES.member(), request)
    except Exception as error:  # a trial that cannot run must not stop a deployment
        verdicts = [Verdict("skipped", "PostgreSQL", "", str(error.args[-1] if isinstance(error, Stop) else error))]
    for verdict in verdicts:
        print("\t".join(["howdah-trial"] + [" ".join(field.split()) for field in verdict]))
    for kind, program, setting, message in verdicts:
        if kind in ("refused", "harmful") and request.get("is_step"):
            reason = "%s, %s: %s" % (program, setting or "its configuration", message)
            raise Stop("setting-refused", reason) if kind == "refused" else Stop("setting-harmful", reason)
