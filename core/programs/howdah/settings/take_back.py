"""Restores the last values that started, for the settings that keep this member from working.

The request has `deployed`, a list of NAME=VALUE. Only those values are replaced; without the key, all are, also those
of ALTER SYSTEM. `before` has the former parameters for a member without a record of them. `after_restart` says that
the member has just been restarted: a server that works is then left alone, and one that does not is waited for.
`names` lists the parameters that other members have reported.
"""

from contextlib import suppress
from typing import Any, Dict, List, Tuple

from howdah.settings.apply import report_way_back
from howdah.settings.blame import Finding, findings_of
from howdah.settings.config import CLUSTER, Config, Key, Member, Patch, differences, patched, read_config
from howdah.settings.live import login_error
from howdah.settings.request import PLACES, read_request
from howdah.settings.scratch import CannotRun, scratch_of
from howdah.settings.started import RESTORABLE, last_started
from howdah.settings.store import apply_to_dynamic, apply_to_member, await_logins, edit_dynamic

ORDERS = [PLACES]
START_SECONDS = 120


def suspects(member: Member, config: Config, started: Config, after_restart: bool) -> Tuple[List[Key], str]:
    """If the trial does not find what stopped a restart, every setting that had yet to take effect is a suspect."""
    findings: List[Finding] = []
    with suppress(CannotRun, OSError), scratch_of(member) as scratch:
        findings = [finding for finding in findings_of(scratch, config, started) if finding.failure.is_fatal]
    changed = [key for key in differences(config, started) if key[0] in RESTORABLE]
    if not findings:
        return changed if after_restart else [], ""
    is_together = any(finding.key is None and finding.is_new for finding in findings)
    return [key for key in changed if is_together or key in [each.key for each in findings]], findings[
        0
    ].failure.message


def take_back(member: Member, request: Dict[str, Any]) -> None:
    after_restart = request.get("after_restart", False)
    if after_restart and not login_error(member):
        return
    dynamic = edit_dynamic(member, lambda _: None)
    config = read_config(member, dynamic.get("postgresql") if dynamic else None)
    before: Patch = {(CLUSTER, name): value for name, value in request.get("before", {}).items()}
    started = last_started(member, config) or patched(config, before)
    keys, message = suspects(member, config, started, after_restart)

    def is_allowed(key: Key) -> bool:
        deployed = request.get("deployed")
        if deployed is None or key[0] != CLUSTER:
            return deployed is None
        return key not in config or "%s=%s" % (key[1], config[key]) in deployed

    patch: Patch = {key: started.get(key) for key in keys if is_allowed(key)}
    dynamic = edit_dynamic(member, lambda current: apply_to_dynamic(current, patch))
    report_way_back(config, patch, {key: started.get(key) for key in keys if key not in patch}, message)
    # Another member may have corrected the DCS while this one's Patroni could not apply it.
    current: Patch = {(CLUSTER, name): config.get((CLUSTER, name)) for name in request.get("names", [])}
    apply_to_member(member, {**current, **patch}, dynamic, True)
    if after_restart and patch and len(patch) == len(keys):
        await_logins(member, patch, dynamic, True, START_SECONDS)


def main() -> None:
    take_back(PLACES.member(), read_request())
