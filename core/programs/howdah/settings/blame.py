"""Finds the settings that cause the failures of a configuration, by trying it without them."""

import time
from typing import Callable, Dict, FrozenSet, List, NamedTuple, Optional, Tuple

from howdah.settings.ask_patroni import as_patroni_applies
from howdah.settings.config import CLUSTER, Config, Key, differences, patched
from howdah.settings.scratch import Failure, Scratch

Judge = Callable[[Config], Optional[Failure]]

MOST_FINDINGS = 4
SEARCH_SECONDS = 30


class Finding(NamedTuple):
    failure: Failure
    key: Optional[Key]  # None = no single setting causes it
    is_new: bool  # the former configuration does not have this failure


def is_named(key: Key, config: Config, failure: Failure) -> bool:
    text, value = failure.message.lower(), config.get(key, "").lower()
    if key == (CLUSTER, "shared_buffers") and "shared memory" in text:
        return True
    return bool(key[1]) and (key[1] in text or any('"%s"' % part.strip() in text for part in value.split(",")))


def cause_of(failure: Failure, config: Config, former: Config, judge: Judge, deadline: float) -> Tuple[Finding, Config]:
    """Also returns the configuration without the cause."""
    changed = differences(config, former)
    others = [key for key in config if key not in changed and (key[0] != CLUSTER or is_named(key, config, failure))]
    for key in sorted(changed + others, key=lambda each: not is_named(each, config, failure)):
        if time.monotonic() > deadline:
            break
        removed, reverted = patched(config, {key: None}), patched(config, {key: former.get(key)})
        if key in changed:
            remaining = judge(reverted)
            # The former value can have a failure of its own, which comes before one that is not about this setting.
            if remaining is None or not (failure.is_like(remaining) or failure.is_like(judge(removed))):
                return Finding(failure, key, True), reverted if remaining is None else removed
            if not failure.is_like(remaining):
                continue
        remaining = judge(removed)
        if (
            remaining is None
            or (is_named(key, config, failure) or key[0] != CLUSTER)
            and not failure.is_like(remaining)
        ):
            return Finding(failure, key, False), removed
    return Finding(failure, None, bool(changed) and not failure.is_like(judge(former))), config


def explain(config: Config, former: Config, judge: Judge) -> List[Finding]:
    """One failure can hide another, so the search continues without the cause of each."""
    findings: List[Finding] = []
    deadline = time.monotonic() + SEARCH_SECONDS
    failure = judge(config)
    while failure and len(findings) < MOST_FINDINGS:
        finding, config = cause_of(failure, config, former, judge, deadline)
        findings.append(finding)
        if finding.key is None:
            break
        former = patched(former, {finding.key: config.get(finding.key)})
        failure = judge(config)
    return findings


def findings_of(scratch: Scratch, config: Config, former: Config) -> List[Finding]:
    results: Dict[FrozenSet[Tuple[Key, str]], Optional[Failure]] = {}

    def judge(candidate: Config) -> Optional[Failure]:
        key = frozenset(candidate.items())
        if key not in results:
            results[key] = scratch.judge(candidate)
        return results[key]

    if judge(config) is None:
        return []
    applied, before = as_patroni_applies([config, former], scratch.program("postgres"))
    return explain(applied, before, judge)
