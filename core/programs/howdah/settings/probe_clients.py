"""Runs on the leader before and after a reload, and fails if logins, commits or replication no longer work.

The request has `members` and `balancers`, each a map of names to [ADDRESS, PORT], and `logins`, a list of [USER,
DATABASE]. After the reload, it also has `wait`: the seconds within which Patroni applies a change.

The members are tried with the roles that they use for each other. Through a load balancer no password is sent: a server
that asks for one has a rule that admits the login.
"""

import json
import os
import re
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Dict, List, NamedTuple

from howdah.process import Stop
from howdah.settings.config import Member, patroni_document, read_text, write_text
from howdah.settings.live import psql_argv
from howdah.settings.request import PLACES, read_request
from howdah.settings.scratch import PATRONI_QUERY, PATRONI_SESSION, CannotRun, call
from howdah.settings.store import wait_until

ORDERS = [PLACES]
ANY_CLIENT = ["howdah_proof", "postgres"]  # the login with which a deployment is verified
LOAD_TIME = "SELECT pg_catalog.pg_conf_load_time()"
# A commit waits for the synchronous standby only if its transaction has written WAL.
COMMIT = "SELECT FROM pg_catalog.txid_current(), pg_catalog.pg_create_restore_point('howdah change')"
COMMIT_SECONDS, TIMED_OUT = 8, 124
# A WAL sender that has just started does not count: with a harmful setting, each one ends at once.
STREAMS = """SELECT 1 / count(*) FROM pg_catalog.pg_stat_replication
WHERE state = 'streaming' AND backend_start < pg_catalog.now() - interval '2 s'"""
RECONNECT_SECONDS = 15
# Refusals that a setting can cause. Others, such as a lost connection, prove nothing about the change.
REFUSAL = re.compile(r"(?:FATAL|ERROR): +(.*)|(SSL error: .*)")
UNRELATED = re.compile("the database system is|connection slots|too many|max_wal_senders|password|certificate|recovery")


class Probe(NamedTuple):
    argv: List[str]
    sql: str
    variables: Dict[str, str]
    group: str  # the change is taken back if all probes of a group fail


class Answer(NamedTuple):
    works: bool
    text: str  # the output, or the refusal; "" = another error


def answer_of(probe: Probe) -> Answer:
    try:
        result = call(probe.argv + ["-c", probe.sql], "", PGCONNECT_TIMEOUT="5", **probe.variables)
    except CannotRun:
        return Answer(False, "")
    if result.returncode == 0 or ("PGPASSFILE" not in probe.variables and "no password supplied" in result.stderr):
        return Answer(True, result.stdout.strip() if probe.sql == LOAD_TIME else "")
    if probe.sql == COMMIT:  # the trial has asked about settings with which it fails
        return Answer(False, "it hangs" if result.returncode == TIMED_OUT else "")
    if probe.sql == STREAMS:
        return Answer(False, "none" if "division by zero" in result.stderr else "")
    refusal = REFUSAL.search(result.stderr)
    text = (refusal.group(1) or refusal.group(2)) if refusal else ""
    if not probe.variables and "timeout expired" in result.stderr:
        text = "timeout expired"
    return Answer(False, "" if UNRELATED.search(text) else text)


def probes_of(member: Member, request: Dict[str, Any], password_file: str) -> Dict[str, Probe]:
    psql = [member.bin + "/psql", "-XAtqw"]
    probes = {"postgres on the leader": Probe(psql_argv(member), LOAD_TIME, {}, "")}
    probes["Patroni on the leader"] = Probe(psql_argv(member), PATRONI_QUERY, PATRONI_SESSION, "")
    probes["a commit"] = Probe(["timeout", str(COMMIT_SECONDS)] + psql_argv(member), COMMIT, {}, "")
    probes["replication"] = Probe(psql_argv(member), STREAMS, {}, "")
    accounts = patroni_document(member)["postgresql"]["authentication"]
    with open(password_file, "w", encoding="utf-8") as file:
        for kind, database, sql in (
            ("rewind", "postgres", LOAD_TIME),
            ("replication", "replication=1", "IDENTIFY_SYSTEM"),
        ):
            account = accounts[kind]
            file.write("*:*:*:%s:%s\n" % (account["username"], re.sub(r"([:\\])", r"\\\1", str(account["password"]))))
            variables = {"PG" + key.upper(): account[key] for key in ("sslmode", "sslrootcert") if key in account}
            for name, (address, port) in request["members"].items():
                argv = psql + ["-h", address, "-p", str(port), "-U", account["username"], "-d", database]
                label = "%s on %s" % (account["username"], name)
                probes[label] = Probe(argv, sql, dict(variables, PGPASSFILE=password_file), "")
    for name, (address, port) in request["balancers"].items():
        for user, database in [ANY_CLIENT] + request["logins"]:
            argv, is_any = psql + ["-h", address, "-p", str(port)], [user, database] == ANY_CLIENT
            label = "%s through %s" % ("a client" if is_any else "%s to %s" % (user, database), name)
            probes[label] = Probe(argv, "SELECT 1", dict(PGUSER=user, PGDATABASE=database), "" if is_any else name)
    return probes


def answers_of(probes: Dict[str, Probe]) -> Dict[str, Answer]:
    with ThreadPoolExecutor(4) as pool:
        return dict(zip(probes, pool.map(answer_of, probes.values())))


def refused(probes: Dict[str, Probe], answers: Dict[str, Answer]) -> List[str]:
    failed = [label for label, answer in answers.items() if not answer.works and answer.text]
    working = {probes[label].group for label in answers if label not in failed}
    return [label for label in failed if not probes[label].group or probes[label].group not in working]


def check(probes: Dict[str, Probe], before: Dict[str, Answer], seconds: int) -> None:
    probes = {label: probe for label, probe in probes.items() if before.get(label, Answer(False, "")).works}
    replication = [probes.pop("replication")] if "replication" in probes else []
    waiting = {label: probe for label, probe in probes.items() if probe.sql == LOAD_TIME}
    deadline = time.monotonic() + seconds
    while waiting and time.monotonic() < deadline:
        answers = answers_of(waiting)
        if refused(waiting, answers):
            break
        waiting = {label: probe for label, probe in waiting.items() if answers[label] == before[label]}
        time.sleep(0.2 if waiting else 0)
    if refused(probes, answers_of(probes)):
        answers = answers_of(probes)  # a second time, because one refusal can be an accident
        for label in refused(probes, answers):
            if probes[label].sql == COMMIT:
                raise Stop("commits-blocked", str(COMMIT_SECONDS))
            raise Stop("clients-locked-out", "%s: %s" % (label, answers[label].text))
    if not wait_until(lambda: not any(answer_of(probe).text for probe in replication), RECONNECT_SECONDS):
        raise Stop("replication-stopped", str(RECONNECT_SECONDS))


def main() -> None:
    member, request = PLACES.member(), read_request()
    state = "%s/.howdah-logins-%s.json" % (member.socket, member.cluster)
    try:
        with tempfile.NamedTemporaryFile(dir=member.socket, prefix=".howdah-") as passwords:
            probes = probes_of(member, request, passwords.name)
            if "wait" not in request:
                write_text(state, json.dumps(answers_of(probes)))
                return
            before = {label: Answer(*answer) for label, answer in json.loads(read_text(state) or "{}").items()}
            check(probes, before, request["wait"])
            os.remove(state)
    except (OSError, KeyError, ValueError) as error:  # this check must not stop a deployment by its own failure
        print("the logins could not be tested: %r" % error)
