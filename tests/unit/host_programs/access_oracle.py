"""Finds out what a login can do by logging in and running statements. It reads no privilege from the catalogs, and uses no code of Howdah."""

import json
import re
import subprocess

from conftest import BIN, ENVIRONMENT
from generated_database import SETTINGS

# Each statement is rolled back. Its result is the rows that it has seen or reached; "allowed" is there even without one.
PROBE = """DO $do$ DECLARE role text; probe json; seen text; results json[] := '{}'; BEGIN
    FOR role IN SELECT rolname FROM pg_roles LOOP FOR probe IN SELECT json_array_elements($json$%s$json$) LOOP
        seen := NULL;
        BEGIN
            BEGIN EXECUTE format('SET LOCAL ROLE %%I', role); EXCEPTION WHEN insufficient_privilege THEN EXIT; END;
            IF probe ->> 0 = 'SELECT' THEN EXECUTE probe ->> 3 INTO seen; ELSE EXECUTE probe ->> 3; END IF;
            seen := concat('allowed ', seen, current_setting('spy.rows', true), ' ', probe ->> 4);
            RAISE SQLSTATE 'ZZ000';
        EXCEPTION WHEN SQLSTATE 'ZZ000' THEN NULL;
            WHEN unique_violation OR check_violation THEN seen := concat('allowed ', probe ->> 4);
            WHEN insufficient_privilege THEN seen := CASE WHEN SQLERRM ~ 'row-level security' THEN 'allowed' END;
        END;
        IF seen IS NOT NULL THEN results := results || json_build_array(probe ->> 0, probe ->> 1, probe ->> 2, seen); END IF;
    END LOOP; END LOOP;
    PERFORM set_config('spy.results', to_json(results)::text, false);
END $do$;
SHOW spy.results;
"""


def relation_probes(kind, name):
    """The privilege, the column, the statement, and the row that it inserts."""
    for column in ("id", "note"):
        yield "SELECT", column, f"SELECT string_agg({'id' if kind.startswith('MAT') else column}::text, ' ') FROM {name}"
    if kind != "MATERIALIZED VIEW":
        yield "UPDATE", "id", f"UPDATE {name} SET id = 0"
        yield "UPDATE", "note", f"UPDATE {name} SET note = ''"
        yield "DELETE", "", f"DELETE FROM {name}"
        for row in range(16):
            yield "INSERT", "", f"INSERT INTO {name} (id) VALUES ({row})", str(row)
    if kind == "TABLE":
        yield "TRUNCATE", "", f"TRUNCATE {name}"
        yield "TRIGGER", "", f"CREATE TRIGGER probe AFTER UPDATE ON {name} EXECUTE PROCEDURE suppress_redundant_updates_trigger()"


def probes_of(kind, name):
    yield "OWNER", "", f"COMMENT ON {kind} {name} IS ''"
    if kind == "SCHEMA":
        yield "USAGE", "", f"SELECT to_regclass('{name}.nothing')"
        yield "CREATE", "", f"CREATE TABLE {name}.probe ()"
    elif kind == "SEQUENCE":
        yield "SELECT", "", f"SELECT '' FROM {name}"
        yield "USAGE", "", f"SELECT nextval('{name}')"
        yield "UPDATE", "", f"SELECT setval('{name}', 42)"
    elif kind == "FUNCTION":
        yield "EXECUTE", "", f"SELECT {name}"
    elif kind == "DATABASE":
        yield "CONNECT", "", "SELECT"
        yield "TEMPORARY", "", "CREATE TEMPORARY TABLE probe ()"
        yield "CREATE", "", "CREATE SCHEMA probe"
    else:
        yield from relation_probes(kind, name)


def observe(server, database, login, objects):
    """The rows by privilege and object, and the settings. Both are empty if the login cannot connect."""
    probes = [[privilege, "DATABASE" if kind == "DATABASE" else f"{'TABLE' if 'VIEW' in kind else kind} {name}", *more]
              for kind, name in [("DATABASE", database), *objects] for privilege, *more in probes_of(kind, name)]
    probes += [["SELECT", f"TABLE pg_catalog.{name}", "", f"SELECT '' FROM {name}"] for name in ("pg_authid", "pg_shadow")]
    shown = "".join(f"SELECT current_setting('{name}', true);\n" for name in SETTINGS)
    result = subprocess.run([BIN + "/psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-h", server.home, "-U", login, database], text=True, capture_output=True,
                            input=PROBE % json.dumps(probes) + shown, env=ENVIRONMENT, timeout=120)
    if result.returncode == 2 and re.search("permission denied for database|not permitted to log in|does not exist|too many connections", result.stderr):
        return {}, {}
    assert result.returncode == 0, result.stderr
    results, *values = result.stdout.split("\n")
    rights = {}
    for privilege, name, column, seen in json.loads(results):
        rights.setdefault((privilege, name), set()).update((column, row) for row in seen.split())
    return rights, {name: value.replace("Etc/", "").replace("GMT", "UTC") for name, value in zip(SETTINGS, values)}


def added(before, after):
    return {key for key, rows in after.items() if rows - before.get(key, set())}


def differences(before, after):
    """As triples of a kind, a login, and a right or setting. Both arguments have the observation of each login."""
    found = set()
    for login, (had, settings) in before.items():
        has, later = after[login]
        found |= {("wider", login, right) for right in added(had, has)}
        found |= {("narrower", login, right) for right in (added(has, had) if has or not had else [("CONNECT", "DATABASE")])}
        found |= {("setting", login, name) for name in settings if later and later[name] != settings[name]}
    return found


def named(items, objects):
    """Howdah's differences in the same form, for what the oracle probes."""
    probed = {f"{'TABLE' if 'VIEW' in kind else kind} {name}" for kind, name in objects} | {"DATABASE", "TABLE pg_catalog.pg_authid", "TABLE pg_catalog.pg_shadow"}
    found = set()
    for item in items:
        assert (item["count"], item["login_count"]) == (len(item["details"]), len(item["logins"]))
        for login, detail in ((login, detail) for login in item["logins"] for detail in item["details"]):
            privileges, _, name = detail.partition(" ON ")
            if item["kind"].endswith("setting"):
                found.add(("setting", login, detail.split(":")[0]))
            elif name in probed:
                found |= {(item["kind"], login, (privilege, name)) for privilege in privileges.split(", ") if privilege != "REFERENCES"}
    return found
