"""Finds what would stop a migration, or change its result. Nothing is changed on the source. core/workflow/migrate/migration_findings.cpp has the
text of each kind of finding."""

import locale
import os
import re
from typing import Dict, List, Sequence

from howdah.compare.catalog import Roles
from howdah.compare.data import NOT_OF_EXTENSION, PLANNING_SQL, relations_of, user_tables
from howdah.compare.settings import OF_SERVER as DATA_SETTINGS, Settings
from howdah.migrate.catalog import databases_of, extensions_of, is_among, is_replicable, missing_tablespaces, size_of, user_objects
from howdah.migrate.copies import create_database, temporary_database
from howdah.migrate.dump import dump, new_archive, spare_space
from howdah.migrate.order import REQUEST, copy_name
from howdah.migrate.origin import Origin, origins_of, owner_of
from howdah.migrate.properties import server_settings
from howdah.migrate.record import RECORD
from howdah.migrate.restore import restore
from howdah.migrate.roles import OF_SERVER, Memberships, is_copied, roles_reaching_outside, roles_to_copy, source_roles, target_roles
from howdah.migrate.servers import SOURCE, TARGET
from howdah.migrate.trust import invoked_items, require_trust
from howdah.migrate.writers import obstacles
from howdah.server.connection import Database, Row, Server
from howdah.server.member import MEMBER

FINDINGS: List[Row] = []
RESERVED = ("postgres", "template0", "template1")
MONEY_SQL = """EXISTS (SELECT FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
    WHERE attrelid >= 16384 AND ARRAY[t.oid, typelem, typbasetype] && ARRAY['money'::regtype::oid])"""
# Their values are positions or counters of the source's server.
SERVER_VALUES_SQL = """SELECT nspname || '.' || relname || '.' || attname AS shown, CASE WHEN atttypid = 'oid'::regtype THEN format(
    'SELECT EXISTS (SELECT FROM (SELECT %I AS id FROM ONLY %s LIMIT 1000) AS s JOIN pg_class c ON c.oid = id WHERE id >= 16384)', attname, attrelid::regclass)
    ELSE 'SELECT true' END AS query
FROM pg_attribute JOIN pg_class c ON c.oid = attrelid JOIN pg_namespace n ON n.oid = relnamespace
WHERE c.oid >= 16384 AND relkind = 'r' AND NOT relispartition AND relpersistence <> 't' AND attnum > 0 AND NOT attisdropped AND {0}
    AND atttypid::regtype::text IN ('oid', 'xid', 'xid8', 'txid_snapshot', 'pg_snapshot', 'pg_lsn', 'tid') ORDER BY 1""".format(NOT_OF_EXTENSION % ("pg_class", "c.oid"))


def note(kind: str, subject: str, examples: Sequence[str]) -> None:
    if examples:
        FINDINGS.append({"kind": kind, "subject": subject, "count": len(examples), "examples": list(examples[:10])})


def choose_databases(databases: Dict[str, Row], default: str) -> None:
    usable = [name for name, database in sorted(databases.items()) if database["usable"] and name != "rdsadmin"]
    if not REQUEST["databases"]:
        REQUEST["databases"] = {name: name for name in ([default] if default not in ("", *RESERVED) else usable) if name not in RESERVED}
        if default in ("", "postgres") and "postgres" in usable and SOURCE.attempt("", "postgres").returncode == 0:
            note("unselected", "postgres", user_objects(SOURCE, "postgres"))
    note("no-database", "", [name for name in REQUEST["databases"] if name not in usable] if REQUEST["databases"] else ["*"])
    REQUEST["databases"] = {name: new for name, new in REQUEST["databases"].items() if name in usable}


def check_host(databases: Dict[str, Row]) -> int:
    """What every member needs. Returns the size of the databases."""
    for name in REQUEST["databases"]:
        monetary = [SOURCE.with_defaults().execute("SHOW lc_monetary", name)] if SOURCE.value(MONEY_SQL, name) else []
        for wanted in {databases[name]["collate"], databases[name]["ctype"], *monetary}:
            try:
                locale.setlocale(locale.LC_COLLATE, wanted)
            except locale.Error:
                note("locale", name, [wanted])
    size = size_of(SOURCE, REQUEST["databases"])
    dumped = 0 if REQUEST["online"] or TARGET.value("pg_is_in_recovery()") else size // 2
    missing = size + dumped - size_of(TARGET, [copy_name(name) for name in RECORD["databases"]]) - spare_space(MEMBER.data)
    note("space", MEMBER.data, ["%d MiB" % ((missing >> 20) + 1)] * (missing > 0))
    return size


def check_names(name: str, like: Row, present: Dict[str, Row]) -> None:
    new, copy = REQUEST["databases"][name], copy_name(name)
    if new in RESERVED or sum(copy_name(other) == copy for other in REQUEST["databases"]) > 1:
        note("reserved-name", name, [new])
    elif new in present:
        note("occupied", new, user_objects(TARGET, new))
    note("copy-name", name, [copy] * (copy in present and name not in RECORD["databases"]))


def keep_owners(databases: Dict[str, Row]) -> None:
    """An owner gives up its objects only if it can inherit them from the new one. Otherwise its logins would lose their access."""
    source, roles, present, outside = Roles(SOURCE), source_roles(), target_roles(), roles_reaching_outside()
    for name, new_name in REQUEST["databases"].items():
        old, new = databases[name]["owner"], owner_of(name, databases[name])
        declared = REQUEST.get("owners", {}).get(new_name, new)
        inherits = roles[old]["rolinherit"] and is_copied(old, present) and new not in outside and old not in source.closure(new, "any")
        if new != old and not inherits and not roles[old]["rolsuper"] and not OF_SERVER.match(old):
            note("fixed-owner", new_name, [old] * bool(REQUEST.get("owner")))
            REQUEST.get("owners", {}).pop(new_name, None)
        note("owner", new_name, [owner for owner in [owner_of(name, databases[name])] if owner != declared])


def check_owner(origin: Origin, roles: Dict[str, Row]) -> None:
    """`roles` has those of both sides."""
    old, new = origin.like["owner"], origin.owner
    is_fit = new in roles and not roles[new]["rolsuper"] and not OF_SERVER.match(new)
    note("unfit-owner", origin.new_name, [new] * (new != old and not is_fit))
    note("new-owner", origin.new_name, ["%s -> %s" % (old, new)] * (new != old and is_fit))
    note("server-owner", origin.new_name, [old] * (new == old and not is_fit))
    note("definer-owner", origin.new_name, [name for name, item in origin.access.objects.by_name.items()
                                            if item.is_definer and item.owner == old != new and origin.access.roles.has(old, "superuser")])


def check_extensions(name: str) -> None:
    extensions = extensions_of(SOURCE, name)
    available = TARGET.rows("SELECT name, version FROM pg_available_extension_versions")
    note("extension", name, sorted(set(extensions) - {row["name"] for row in available}))
    if "timescaledb" in extensions:
        version = extensions["timescaledb"]["version"]
        edition = SOURCE.value("current_setting('timescaledb.license')", name)
        has_edition = edition == "apache" or os.path.exists("%s/timescaledb-tsl-%s.so" % (TARGET.value("setting FROM pg_config WHERE name = 'PKGLIBDIR'"), version))
        is_usable = {"name": "timescaledb", "version": version} in available and has_edition and not REQUEST["online"]
        note("timescaledb", name, ["%s (%s)" % (version, edition)] * (not is_usable))


def check_copyable(name: str, like: Row) -> None:
    """The blockers that a change of the source can bring back before the cutover."""
    check_extensions(name)
    relations = [row for row in relations_of(Database(SOURCE, name)) if row["dumped"]]
    note("unreadable", name, [row["shown"] for row in relations if row["kind"] != "m" and not row["readable"]] + SOURCE.column(
        "SELECT 'large object ' || oid FROM pg_largeobject_metadata WHERE NOT pg_has_role(lomowner, 'USAGE') AND NOT EXISTS (SELECT FROM aclexplode(lomacl) "
        "WHERE privilege_type = 'SELECT' AND CASE WHEN grantee = 0 THEN true ELSE pg_has_role(grantee, 'USAGE') END) LIMIT 10", name))
    note("enum-hash", name, SOURCE.column("""SELECT DISTINCT partrelid::regclass::text FROM pg_partitioned_table JOIN pg_opclass c ON c.oid = ANY (partclass)
        WHERE partstrat = 'h' AND opcintype = 'anyenum'::regtype""", name))
    note("oids", name, [table["shown"] for table in user_tables(relations) if table["has_oids"]])
    superusers = [role for role in TARGET.column("SELECT rolname FROM pg_roles WHERE rolsuper") if role != like["owner"] or role == owner_of(name, like)]
    note("definer", name, SOURCE.column("SELECT p.oid::regproc::text FROM pg_proc p JOIN pg_roles r ON r.oid = proowner WHERE prosecdef AND NOT rolsuper AND %s AND %s" % (
        is_among("rolname", superusers), NOT_OF_EXTENSION % ("pg_proc", "p.oid")), name))
    present = target_roles()
    owned = SOURCE.rows("""SELECT shown, rolname, rolsuper FROM (SELECT 'event trigger ' || evtname, evtowner, tableoid, oid FROM pg_event_trigger
        UNION ALL SELECT 'foreign-data wrapper ' || fdwname, fdwowner, tableoid, oid FROM pg_foreign_data_wrapper) AS objects(shown, owner, class, id)
        JOIN pg_roles ON oid = owner WHERE NOT EXISTS (SELECT FROM pg_depend WHERE classid = class AND objid = id AND deptype = 'e')""", name)
    note("superuser-object", name, [row["shown"] for row in owned if not (
        row["rolsuper"] and (is_copied(row["rolname"], present) or present.get(row["rolname"], {}).get("rolsuper")))])


def check_database(name: str, like: Row) -> int:
    """Returns the number of its tables."""
    tables = user_tables(relations_of(Database(SOURCE, name)))
    note("left-behind", name, SOURCE.column("""SELECT 'publication ' || pubname FROM pg_publication WHERE NOT starts_with(pubname::text, '{0}_')
        UNION ALL SELECT 'subscription ' || subname FROM pg_subscription WHERE subdbid = {1}
        UNION ALL SELECT 'slot ' || slot_name FROM pg_replication_slots WHERE datoid = {1} AND NOT starts_with(slot_name::text, '{0}_')
        UNION ALL SELECT 'options of a user mapping for ' || srvname FROM pg_user_mappings
            WHERE umoptions IS NULL AND current_setting('is_superuser') = 'off'""".format(REQUEST["prefix"], like["oid"]), name))
    note("foreign-server", name, SOURCE.column("SELECT srvname FROM pg_foreign_server ORDER BY 1", name))
    note("server-values", name, [row["shown"] for row in SOURCE.rows(SERVER_VALUES_SQL, name)[:200]
                                 if SOURCE.attempt(PLANNING_SQL + row["query"], name).stdout.strip() == "t"])
    if REQUEST["online"]:
        unchecked = SOURCE.rows("SELECT conname, conrelid::regclass::text AS relation, pg_get_expr(conbin, conrelid) AS condition FROM pg_constraint "
                                "WHERE contype = 'c' AND NOT convalidated AND conrelid <> 0 AND has_table_privilege(conrelid, 'SELECT')", name)
        note("violation", name, ["%(conname)s ON %(relation)s" % row for row in unchecked
                                 if SOURCE.execute(PLANNING_SQL + "SELECT EXISTS (SELECT FROM ONLY %(relation)s WHERE NOT (%(condition)s))" % row, name) == "t"])
        replicable = {table["name"] for table in tables if table["readable"] and is_replicable(SOURCE, name, table)}
        note("no-key", name, [table["shown"] for table in tables if table["logged"] and table["readable"] and table["name"] not in replicable])
        note("privilege", name, ["CREATE"] * (not like["can_create"]) + ["OWNER " + table["shown"] for table in tables if table["name"] in replicable and not table["owned"]])
        note("trigger", name, SOURCE.column("SELECT tgname || ' ON ' || tgrelid::regclass FROM pg_trigger WHERE tgenabled IN ('A', 'R')", name))
    return len(tables)


def replication_timeouts() -> List[str]:
    """A subscription's sessions on the source have the user's own settings."""
    names, found = ["statement_timeout"] + ["transaction_timeout"] * (SOURCE.version >= 17), set()
    plain = SOURCE.with_defaults()
    plain.variables = {}
    for database in REQUEST["databases"]:
        found |= {name for name in names if plain.attempt("SHOW " + name, database).stdout.strip() != "0"}
    return [name + " = 0" for name in sorted(found)]


def check_replication() -> None:
    """Each database needs a slot, a sender and a worker, and as many again for each table that is being copied."""
    needed = len(REQUEST["databases"]) * (1 + int(TARGET.value("current_setting('max_sync_workers_per_subscription')")))
    own = len(RECORD["databases"])
    found = SOURCE.rows("""SELECT current_setting('wal_level') AS level, current_setting('max_slot_wal_keep_size', true) AS keep,
        current_setting('synchronous_standby_names') ~ '\\*' AS any_standby,
        current_setting('max_replication_slots')::int AS max_replication_slots, current_setting('max_wal_senders')::int AS max_wal_senders,
        (SELECT count(*) FROM pg_replication_slots) AS slots, (SELECT count(*) FROM pg_stat_replication) AS senders,
        rolsuper OR rolreplication OR EXISTS (SELECT FROM pg_roles WHERE rolname = 'rds_replication' AND pg_has_role(oid, 'MEMBER')) AS can_replicate
        FROM pg_roles WHERE rolname = current_user""")[0]
    note("any-standby", "", ["synchronous_standby_names"] * found["any_standby"])
    note("source-setting", "", ["wal_level = logical"] * (found["level"] != "logical") + replication_timeouts() + [
        "%s = %d" % (limit, found[used] - own + needed) for limit, used in [("max_replication_slots", "slots"), ("max_wal_senders", "senders")]
        if found[limit] < found[used] - own + needed])
    note("privilege", min(REQUEST["databases"]), ["REPLICATION"] * (not found["can_replicate"]))
    note("transaction", "", SOURCE.column("""SELECT 'prepared transaction ' || gid FROM pg_prepared_xacts UNION ALL SELECT 'session ' || pid
        FROM pg_stat_activity WHERE backend_xid IS NOT NULL AND (xact_start < now() - interval '1 minute' OR xact_start IS NULL AND age(backend_xid) > 10000)"""))
    note("wal-limit", "", ["max_slot_wal_keep_size"] * (found["keep"] in (None, "-1")))
    workers = int(TARGET.value("count(*) FROM pg_subscription WHERE subenabled")) - own + needed
    limits = [("max_logical_replication_workers", workers), ("max_worker_processes", workers + 2),
              ("max_active_replication_origins" if TARGET.version >= 18 else "max_replication_slots", workers)]
    note("target-setting", "", ["%s: %d" % (name, least) for name, least in limits if int(TARGET.execute("SHOW " + name)) < least])


def server_privileges(server: Server) -> List[str]:
    parameters = "UNION ALL SELECT 'PARAMETER ' || parname, paracl FROM pg_parameter_acl" * (server.version >= 15)
    return server.column("""SELECT concat_ws(' ', coalesce(rolname::text, 'PUBLIC'), privilege_type, 'ON', name)
        FROM (SELECT 'TABLESPACE ' || spcname, spcacl FROM pg_tablespace %s) AS objects(name, acl) CROSS JOIN aclexplode(acl)
        LEFT JOIN pg_roles ON oid = grantee WHERE rolsuper IS NOT TRUE""" % parameters)


def check_roles(databases: Dict[str, Row]) -> None:
    roles, present = source_roles(), target_roles()
    logins = [role for role in roles_to_copy() if role["rolcanlogin"]]
    note("superuser", "", [role["rolname"] for role in logins if role["rolsuper"]])
    note("password", "", [role["rolname"] for role in logins if not role["rolsuper"] and not role["verifier"]])
    note("shared-role", "", [name for name in sorted(roles) if name in present and not present[name]["copied"] and not OF_SERVER.match(name)])
    own = SOURCE.value("session_user")  # it has its predefined roles for the migration
    note("membership", "", ["%(member)s IN %(group)s" % row for row in Memberships(databases).withheld if row["member"] != own or not OF_SERVER.match(row["group"])])
    for_all = SOURCE.column("SELECT unnest(setconfig) FROM pg_db_role_setting WHERE setdatabase = 0 AND setrole = 0")
    note("attribute", "", ["ALTER ROLE ALL SET " + entry for entry in for_all if entry.partition("=")[0].lower() not in DATA_SETTINGS
                           and "." not in entry.partition("=")[0]] + ["%s %s" % (role["rolname"], name.upper()) for role in roles_to_copy() for name in ("createrole", "createdb")
                           if role["rol" + name] and not role["rolsuper"]] + sorted(set(server_privileges(SOURCE)) - set(server_privileges(TARGET))))


def check(defaults: Row, is_leader: bool) -> Row:
    report = {"source_version": SOURCE.version, "findings": FINDINGS, "databases": {}, "bytes": 0, "tables": 0}
    note("version", str(TARGET.version), [str(SOURCE.version)] * (not 11 <= SOURCE.version <= TARGET.version))
    note("standby", "", [REQUEST["source"]] * defaults["in_recovery"])
    if FINDINGS:
        return report
    databases, present = databases_of(SOURCE), databases_of(TARGET)
    choose_databases(databases, REQUEST["default_database"])
    report.update(databases=REQUEST["databases"], bytes=check_host(databases))
    if not is_leader or not REQUEST["databases"]:
        return report
    keep_owners(databases)
    report["owners"] = REQUEST.get("owners", {})
    for name in REQUEST["databases"]:
        check_names(name, databases[name], present)
        check_copyable(name, databases[name])
    roles, settings = dict(source_roles(), **target_roles()), Settings(TARGET, "postgres", [])
    for origin in origins_of(databases):
        check_owner(origin, roles)
        note("server-setting", origin.new_name, ["%s = %s" % pair for pair in sorted(server_settings(origin, settings).items()) if "." not in pair[0]])
    report["tables"] = sum(check_database(name, databases[name]) for name in REQUEST["databases"])
    if REQUEST["online"]:
        check_replication()
    check_roles(databases)
    note("tablespace", "", missing_tablespaces(SOURCE, TARGET))
    note("lockout", "", obstacles(databases))
    report["differences"] = invoked_items()
    return report


def try_schemas() -> Row:
    """Restores each schema into a temporary database. The roles do not exist yet, so errors about them are expected."""
    require_trust()
    for origin in origins_of(databases_of(SOURCE)):
        name = origin.name
        with temporary_database() as trial, new_archive("trial") as archive:
            create_database(trial, origin.like, "postgres")
            dump(name, archive, ["--schema-only", "--no-blobs"])
            text = restore(origin, trial, archive, ["--no-owner", "--no-privileges"])
        errors = re.findall(r"(?s)ERROR: +([^\n]*).*?Command was: \s*([^\n]*)", text)
        if text and not errors:
            raise TARGET.failure(text, name)
        note("schema", name, ["%s: %s" % (command[:120].rstrip(" (;"), error) for error, command in errors if not re.match(r'role ".*" does not exist', error)])
    return {"findings": FINDINGS}
