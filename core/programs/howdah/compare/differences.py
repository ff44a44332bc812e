"""The result of a comparison. core/workflow/differences.cpp has the text of each kind of difference."""

import collections
import hashlib
import json
from typing import Dict, Iterable, List, Sequence, Tuple

from howdah.process import Stop
from howdah.server.connection import Row

# The DBA must accept these before a cutover. The others are only listed.
OF_ACCESS = ("wider", "gained", "outside")
NEEDS_ACCEPTANCE = (
    *OF_ACCESS,
    "setting",
    "data",
    "columns",
    "not-copied",
    "computed",
    "unrefreshed",
    "extension-data",
    "invoked",
)
MOST_OF_A_KIND = 12
LONGEST_RESULT = 24000  # bytes; Howdah keeps the last 64 KiB of the output


class Differences:
    """Logins that differ in the same way share an item."""

    def __init__(self) -> None:
        self.logins: Dict[Tuple[str, str, Tuple[str, ...]], List[str]] = collections.defaultdict(list)

    def add(self, kind: str, database: str, details: Iterable[str], login: str = "") -> None:
        listed = tuple(details)
        if listed:
            self.logins[kind, database, listed] += [login] * bool(login)

    def items(self) -> List[Row]:
        """An ID covers all details, so that an acceptance does not apply to a later change."""
        by_kind: Dict[str, List[Row]] = collections.defaultdict(list)
        for (kind, database, details), logins in sorted(self.logins.items()):
            item = {"kind": kind, "database": database, "logins": sorted(set(logins)), "details": list(details)}
            by_kind[kind].append(item)
        items = [item for same in by_kind.values() for item in merged(same)]
        for item in items:
            digest = hashlib.sha256(json.dumps(item, sort_keys=True).encode()).hexdigest()
            item["id"] = digest[:8] if item["kind"] in NEEDS_ACCEPTANCE else ""
        return items


def merged(items: List[Row]) -> List[Row]:
    """The last item takes all that are too many. Each of its details names its database and logins."""
    rest = items[MOST_OF_A_KIND - 1 :]
    if len(rest) < 2:
        return items
    details = [
        "%s: %s" % (" ".join([item["database"], *item["logins"]]), detail)
        for item in rest
        for detail in item["details"]
    ]
    databases, logins = {item["database"] for item in rest}, {login for item in rest for login in item["logins"]}
    last = dict(rest[0], database=", ".join(sorted(databases)), logins=sorted(logins), details=details)
    return items[: MOST_OF_A_KIND - 1] + [last]


def unaccepted(items: List[Row], accepted: Sequence[str]) -> List[Row]:
    return [item for item in items if item["id"] and item["id"] not in accepted]


def require_accepted(items: List[Row], accepted: Sequence[str]) -> None:
    items = unaccepted(items, accepted)
    for item in items:
        logins, details = "".join(" " + login for login in item["logins"][:10]), "; ".join(item["details"][:10])
        print("difference %s: %s in %s%s: %s" % (item["id"], item["kind"], item["database"], logins, details))
    named = ["%s: %s (%s)" % (item["database"], item["details"][0], item["id"]) for item in items[:5]]
    text = ", ".join(named + ["..."] * (len(items) > 5))
    if any(item["kind"] == "data" for item in items):
        raise Stop("migration-differs", text)
    if items:
        raise Stop("migration-unaccepted", text)


def shortened(items: List[Row]) -> List[Row]:
    """For a result. `count` and `login_count` have the lengths of the complete lists."""
    for most in (1000, 100, 20, 5, 1):
        short = [
            dict(
                dict(count=len(item["details"]), login_count=len(item["logins"])),
                **dict(item, logins=item["logins"][:most], details=[text[:300] for text in item["details"][:most]]),
            )
            for item in items
        ]
        if len(json.dumps(short)) <= LONGEST_RESULT:
            break
    return short
