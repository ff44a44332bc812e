"""CLUSTER SEED EDITS SCHEMA SETTINGS: prints a random series for the scenario `changes`.

SCHEMA is the output of howdahctl schema, and SETTINGS has the rows of pg_settings as a JSON array. The first line of a
series is "cluster default" or "cluster full". Each other line is one step, and can be deleted to shorten the series:

    edit {"PATH": VALUE, …}     change the project, and deploy. null restores the value of the first project
    restart                     a rolling restart of the members with pending settings
    alter-system NAME VALUE     on a replica
    edit-config NAME VALUE      with patronictl
"""

import json
import random
import sys

from fields import COMPANIONS, ITEMS, field_values, lookup

DURABILITY = "fsync full_page_writes synchronous_commit zero_damaged_pages ignore_invalid_pages data_sync_retry".split()
TEXTS = ["", "missing", "missing", "C", "UTC", "pg_stat_statements", "/var/tmp/missing", "app, public", "100% 'x'"]
HARMFUL = ["timezone missing", "huge_pages on", "shared_preload_libraries missing", "default_transaction_read_only on"]
# The many thresholds differ only in a number, so they count as one field.
GROUPED = ("thresholds/", "monitoring/ports/", "monitoring/email/")


def parameter_value(rng, row):
    if row["vartype"] in ("bool", "enum"):
        words = row["enumvals"] or ["on", "off"]
        return rng.choice([word for word in words if word != row["setting"]] or words)
    if row["vartype"] == "string":
        return rng.choice(TEXTS)
    kind = int if row["vartype"] == "integer" else float
    least, most, now = kind(row["min_val"]), kind(row["max_val"]), kind(row["setting"])
    # A smaller maximum can fit into the machine's memory once, but not for all members of the lab.
    is_risky = row["context"] == "postmaster" and most < 1 << 30
    value = rng.choice([now * 2, now * 2, now / 2, now + 1, least, max(least, 1), least if is_risky else most])
    return str(kind(min(max(value, least), most)))


def draw_parameter(rng, settings):
    """Half of them are those that Howdah sets itself."""
    usable = [row for row in settings if row["context"] != "internal" and row["name"] not in DURABILITY]
    usable = [row for row in usable if row["category"] != "File Locations"]
    is_own = rng.random() < 0.5
    row = rng.choice([row for row in usable if row["source"] != "default" or not is_own])
    return row, parameter_value(rng, row)


def draw_field(rng, fields):
    groups = {}
    for path in fields:
        groups.setdefault(next((start for start in GROUPED if path.startswith(start)), path), []).append(path)
    pattern = rng.choice(rng.choice(list(groups.values())))
    items, _, key = pattern.partition("/*/")
    if not key:
        return {**(lookup(COMPANIONS, pattern) or {}), pattern: rng.choice(fields[pattern])}
    names, needed = ITEMS[items]
    name = rng.choice(names)
    values = {**({} if name == "app" else needed), key: rng.choice(fields[pattern])}
    return {f"{items}/{name}/{key}": value for key, value in values.items()}


def removal(path):
    """A list item is removed as a whole."""
    items = next((items for items in ITEMS if items != "hosts" and path.startswith(items + "/")), None)
    return {"/".join(path.split("/")[:3]) if items else path: None}


def series(cluster, seed, edits, schema, settings):
    rng, fields = random.Random(f"{cluster} {seed}"), field_values(schema, cluster)
    lines, edited, is_pending = [f"cluster {cluster}"], [], False
    for _ in range(edits):
        choice = rng.random()
        if choice < 0.2 and edited:
            edit = removal(edited.pop(rng.randrange(len(edited))))
        else:
            row, value = draw_parameter(rng, settings)
            edit = {"postgres/parameters/" + row["name"]: value} if choice < 0.5 else draw_field(rng, fields)
            is_pending |= row["context"] == "postmaster" if choice < 0.5 else "/slots/" in list(edit)[-1]
            edited.append(list(edit)[-1])
        lines.append("edit " + json.dumps(edit))
        if is_pending and rng.random() < 0.4:
            lines.append("restart")
            is_pending = False
        if rng.random() < 0.07:
            row, value = draw_parameter(rng, settings)
            change = rng.choice(HARMFUL) if rng.random() < 0.4 else f"{row['name']} {value}"
            lines.append(f"{rng.choice(['alter-system', 'edit-config'])} {change}")
    return lines


def main():
    with open(sys.argv[4], encoding="utf-8") as schema, open(sys.argv[5], encoding="utf-8") as settings:
        print(
            "\n".join(series(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]), json.load(schema), json.load(settings)))
        )


if __name__ == "__main__":
    main()
