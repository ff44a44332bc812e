"""HISTORY…: judges what the scenario `changes` has recorded, and prints each violation. It uses no code of Howdah.

Each line of a history is a JSON object with an "event"; times are seconds since the epoch.

    row       as in chaos/checker.py
    step      number, step, start, end, exit, code (of the error), downtime and changes (of the preview),
              plan_exit (afterward), is_writing (afterward), runs (the members that answer afterward)
    by-hand   step, alerts (the kinds that it added to status), starts and streams (the replica after a restart), is_writing
    state     name (a step's number, or first, final, reverted or new), values (of snapshot.py, each after its host's name)
    result    name, holds: a final check
    surviving rows: on the leader before the restore
    restored  rows, target: after a restore to that time
"""

import collections
import difflib
import json
import re
import sys

MEMBERS = 3
GAP_SECONDS = 8  # a writer begins a new connection after 4 s at the latest
REFUSED = (2, 4)
# What a cluster with a history may have in addition to a new one. The manual's page changes.md lists the same.
LEFTOVERS = r"cluster (role|database|tablespace|dynamic \.failsafe_mode)\b|\S+ file (/usr/local/|.*/access\.json)"
KEPT = r".* (output_plugin_libraries|\S*\.(output_plugin_libraries|synchronous_node_count))$"
# A revert drops no tablespace, so the setting that needs it stays.
NOT_REVERTED = {r"postgres/temp_parent": r".*[ .]temp_tablespaces$"}
OF_INITDB = r"\S+ (setting|configured) (lc_\w+|DateStyle|datestyle)$"
# Keys and certificates are random, and a package manager writes some files.
INCOMPARABLE = r"\S+ file (.*\.(pem|key|crl)|/etc/(ld\.so\.cache|machine-id|fstab|g?shadow-?|passwd-?|group-?))$"
SETTINGS = r"\S+ (setting|configured|rule|dynamic|slot) "


def differences(before, after, is_compared=lambda name: True):
    for name in sorted(before.keys() | after.keys()):
        old, new = before.get(name), after.get(name)
        if old == new or not is_compared(name):
            continue
        if old and new and " file " in name:
            lines = difflib.unified_diff(old.splitlines(), new.splitlines(), n=0)
            yield f"{name}: " + " | ".join(line for line in list(lines)[2:] if not line.startswith("@@"))[:300]
        else:
            yield f"{name}: {str(old)[:100]!r}, then {str(new)[:100]!r}"


def states(history):
    return {state["name"]: state["values"] for state in history["state"]}


def is_edit(step):
    return step["step"].startswith("edit ")


def edited(history, pattern):
    """What the pattern matches in the accepted edits."""
    return [
        found
        for step in history["step"]
        if is_edit(step) and step["exit"] == 0
        for found in re.findall(pattern, step["step"])
    ]


def is_taken_back(step):
    return step["code"] == "change-taken-back"


def refusal_changes_nothing(history):
    """After a change that was taken back, the former project is deployed before the state is read."""
    known = states(history)
    for step in history["step"]:
        before, after = known.get(str(step["number"] - 1)), known.get(str(step["number"]))
        if is_edit(step) and step["exit"] != 0 and before and after:
            yield from (f"{step['step']}: {text}" for text in differences(before, after))


def changed_objects(before, after):
    """The keys of the dynamic configuration that differ, and the new databases and logins, each by its last word."""
    for name in before.keys() | after.keys():
        if name.startswith("cluster dynamic ") and before.get(name) != after.get(name):
            slot = re.match(r"cluster dynamic \.slots\.(\w+)", name)
            yield slot[1] if slot else re.sub(r"cluster dynamic \.(postgresql\.)?(parameters\.)?", "", name)
        elif name not in before and name.startswith("cluster database "):
            yield name.split()[-1]
        elif name not in before and name.startswith("cluster role ") and after[name].split()[1] == "t":
            yield name.split()[-1]


def previews_what_differs(history):
    known = states(history)
    for step in history["step"]:
        before, after = known.get(str(step["number"] - 1)), known.get(str(step["number"]))
        if not (is_edit(step) and step["exit"] == 0 and before and after and step.get("changes") is not None):
            continue
        preview, changed = "\n".join(step["changes"]), set(changed_objects(before, after))
        named = set(re.findall(r"\w+(?:\.\w+)*|\w+", preview)) | set(re.findall(r"\w+", preview))
        yield from (f"{step['step']}: the preview omits {name}" for name in sorted(changed - named))
        for name in re.findall(r"(?m)^(?:Set|Change) ([a-z_.]+)(?: to | from |$)", preview):
            if name not in changed and not name.startswith("slots."):
                yield f"{step['step']}: the preview names {name}, which is unchanged"
        for name in re.findall(r"(?m)^Create (?:database|role) (\w+)", preview):
            if name not in changed:
                yield f"{step['step']}: the preview creates {name}, which is not new"


def ends_in_a_known_way(history):
    for step in history["step"]:
        if step["exit"] not in (0, *REFUSED) and not is_taken_back(step):
            yield f"{step['step']}: exit code {step['exit']}, {step['code']}"
        elif step["exit"] != 0 and step["step"].startswith("undo"):
            yield f"{step['step']}: the repair failed with {step['code']}"


def converges(history):
    for step in history["step"]:
        if step["exit"] == 0 and step["plan_exit"] != 0:
            yield f"{step['step']}: plan --check then exits with {step['plan_exit']}"


def members_run(history):
    for step in history["step"]:
        if len(step["runs"]) < MEMBERS:
            yield f"{step['step']}: only {step['runs']} answer afterward"


def unannounced(history):
    """The steps that must not disturb a client."""
    was_writing = True
    for step in history["step"]:
        is_announced = step["exit"] not in REFUSED and not "".join(step["downtime"] or ["None"]).startswith("None")
        may_disturb = is_announced or is_taken_back(step)
        if was_writing and not may_disturb and not step["step"].startswith("undo"):
            yield step
        was_writing = step["is_writing"]


def rows_of(history, writer):
    return sorted((row for row in history["row"] if row["writer"] == writer), key=lambda row: row["at"])


def keeps_writing(history):
    times = [row["at"] for row in rows_of(history, "endpoint")]
    for step in unannounced(history):
        points = [step["start"], *(at for at in times if step["start"] < at < step["end"]), step["end"]]
        gap = max(later - earlier for earlier, later in zip(points, points[1:]))
        if gap > GAP_SECONDS:
            yield f"{step['step']}: no write for {gap:.0f} s"


def keeps_sessions(history):
    rows = rows_of(history, "session")
    for step in unannounced(history):
        if any(
            earlier["connection"] != later["connection"] and step["start"] <= earlier["at"] <= step["end"]
            for earlier, later in zip(rows, rows[1:])
        ):
            yield f"{step['step']}: a session ended"


def keeps_rows(history):
    for surviving in history["surviving"]:
        lost = {row["n"] for row in history["row"]} - set(surviving["rows"])
        if lost:
            yield f"{len(lost)} acknowledged rows are lost"


def reports_harm(history):
    """A restart of the replica shows whether a change by hand is harmful."""
    for change in history["by-hand"]:
        is_harmful = not (change["starts"] and change["streams"] and change["is_writing"])
        if is_harmful and not set(change["alerts"]) - {"pending-restart"}:
            yield f"{change['step']}: status reported {change['alerts']}, but {change}"
        if change["starts"] and "would-not-start" in change["alerts"]:
            yield f"{change['step']}: status reported would-not-start, but the member has started"


def equals_a_new_cluster(history):
    known = states(history)
    if "final" in known and "new" in known:

        def is_compared(name):
            is_left_over = name not in known["new"] and re.match(LEFTOVERS, name)
            if name.removeprefix("cluster database ") in edited(history, r"postgres/databases/(\w+)/owner"):
                return name not in known["final"]
            return not (is_left_over or any(re.match(pattern, name) for pattern in (INCOMPARABLE, KEPT, OF_INITDB)))

        yield from differences(known["final"], known["new"], is_compared)


def reverts(history):
    known = states(history)
    kept = [KEPT] + [setting for edit, setting in NOT_REVERTED.items() if edited(history, edit)]

    def is_compared(name):
        return re.match(SETTINGS, name) and not any(re.match(pattern, name) for pattern in kept)

    if "reverted" in known:
        yield from differences(known["first"], known["reverted"], is_compared)


def restores(history):
    for restored in history["restored"]:
        present = set(restored["rows"])
        missing = [row for row in history["row"] if row["at"] < restored["target"] and row["n"] not in present]
        later = [row for row in history["row"] if row["sent"] > restored["target"] and row["n"] in present]
        if missing or later:
            yield f"the restore lacks {len(missing)} rows, and has {len(later)} later ones"


def final_checks_hold(history):
    return (result["name"] for result in history["result"] if not result["holds"])


RULES = [
    refusal_changes_nothing,
    previews_what_differs,
    ends_in_a_known_way,
    converges,
    members_run,
    keeps_writing,
    keeps_sessions,
    keeps_rows,
    reports_harm,
    equals_a_new_cluster,
    reverts,
    restores,
    final_checks_hold,
]


def violations(events):
    """Pairs of a rule's name and a description."""
    history = collections.defaultdict(list)
    for event in events:
        history[event["event"]].append(event)
    return [(rule.__name__, text) for rule in RULES for text in rule(history)]


def main():
    events = []
    for path in sys.argv[1:]:
        with open(path, encoding="utf-8") as file:
            events += map(json.loads, file)
    ends = [step["code"] or "accepted" for step in events if step["event"] == "step" and is_edit(step)]
    print(f"{len(ends)} edits: " + ", ".join(f"{count} {code}" for code, count in collections.Counter(ends).items()))
    found, calm = violations(events), list(unannounced({"step": [step for step in events if step["event"] == "step"]}))
    print(f"{len(calm)} steps announced no downtime")
    for rule, text in found:
        print(f"{rule}: {text}")
    return 1 if found or not calm or not any(event["event"] == "row" for event in events) else 0


if __name__ == "__main__":
    sys.exit(main())
