"""Copies the source's roles. A role that the cluster has of its own keeps its password and attributes.

A copied role gets nothing that applies beyond the migrated databases, and logs in only once the comparison of access has passed.
"""

import re
from typing import Dict, List, Optional, Set

from howdah.access.roles import setting_sql
from howdah.compare.catalog import Roles
from howdah.migrate.catalog import databases_of, is_among
from howdah.migrate.order import REQUEST, copy_name, trial_name
from howdah.migrate.origin import owner_of
from howdah.migrate.servers import SOURCE, TARGET
from howdah.server.connection import Row, Server
from howdah.server.sql import sql_name, sql_string

MARK = "Copied by a migration that has not been completed"
# They run the source. One that owns something, or has privileges, gets an empty role of its name.
OF_SERVER = re.compile(r"(pg_|rds_|cloudsql|azure_)|(rdsadmin|rdsrepladmin|rdstopmgr|postgres|replicator|rewinder|howdah_(pooler|drill|proof))$")


def final_mark() -> str:
    """A later migration from the same source knows by it that the two roles of this name are the same."""
    return "Migrated from " + str(REQUEST["source"])


def source_roles() -> Dict[str, Row]:
    """pg_shdepend has no rows for the bootstrap superuser."""
    can_read = SOURCE.value("has_table_privilege('pg_authid', 'SELECT')")
    return {row["rolname"]: row for row in SOURCE.rows(
        "SELECT rolname, rolsuper, rolinherit, rolcreaterole, rolcreatedb, rolcanlogin, rolbypassrls, rolconnlimit, rolvaliduntil, %s AS verifier, "
        "oid = 10 OR oid IN (SELECT refobjid FROM pg_shdepend UNION ALL SELECT setrole FROM pg_db_role_setting WHERE setdatabase <> 0) AS used, "
        "ARRAY(SELECT unnest(setconfig) FROM pg_db_role_setting WHERE setrole = r.oid AND setdatabase = 0) AS settings FROM %s r"
        % (("CASE WHEN rolpassword LIKE 'SCRAM-SHA-256$%' THEN rolpassword END", "pg_authid") if can_read else ("NULL", "pg_roles")))}


def target_roles() -> Dict[str, Row]:
    return {row["rolname"]: row for row in TARGET.rows(
        "SELECT rolname, rolsuper, rolcanlogin, rolpassword IS NOT NULL AS has_password, comment = %s AS copied, comment = %s AS migrated "
        "FROM pg_authid, shobj_description(oid, 'pg_authid') AS comment" % (sql_string(MARK), sql_string(final_mark())))}


def is_copied(name: str, present: Dict[str, Row]) -> bool:
    return not OF_SERVER.match(name) and bool(present.get(name, {"copied": True})["copied"])


def roles_to_copy() -> List[Row]:
    present = target_roles()
    return [role for name, role in sorted(source_roles().items()) if is_copied(name, present)]


def copied_logins() -> List[str]:
    """A superuser stays one, for the sake of its functions and views, but the cluster's rules would admit it from every client network."""
    present = target_roles()
    return [role["rolname"] for role in roles_to_copy() if role["rolcanlogin"] and not role["rolsuper"] and role["rolname"] in present]


def role_sql(role: Row) -> str:
    flags = dict(SUPERUSER=role["rolsuper"], INHERIT=role["rolinherit"], BYPASSRLS=role["rolbypassrls"], CREATEROLE=False, CREATEDB=False)
    return "ALTER ROLE {0} {1} CONNECTION LIMIT {2} VALID UNTIL {3}{4}; ALTER ROLE {0} RESET ALL; COMMENT ON ROLE {0} IS {5};\n".format(
        sql_name(role["rolname"]), " ".join(("" if is_set else "NO") + flag for flag, is_set in flags.items()), role["rolconnlimit"],
        sql_string(role["rolvaliduntil"] or "infinity"), " PASSWORD " + sql_string(role["verifier"]) if role["verifier"] else "", sql_string(MARK))


def memberships_of(server: Server) -> List[Row]:
    return server.rows("SELECT pg_get_userbyid(roleid) AS group, pg_get_userbyid(member) AS member, to_jsonb(m) AS options FROM pg_auth_members m")


def own_databases() -> List[str]:
    """The copies, and the empty databases that they replace."""
    return [trial_name(), *REQUEST["databases"].values(), *map(copy_name, REQUEST["databases"])]


def roles_reaching_outside() -> Set[str]:
    """The cluster's roles that have power over the server or something in another database, or that are members of such a role."""
    roles = Roles(TARGET)
    holders = TARGET.column("""SELECT DISTINCT pg_get_userbyid(refobjid) FROM pg_shdepend JOIN pg_database d
        ON d.oid = CASE classid WHEN 'pg_database'::regclass THEN objid ELSE dbid END WHERE refclassid = 'pg_authid'::regclass AND NOT """
                            + is_among("datname", own_databases()))
    powerful = {name for name, role in roles.roles.items() if name.startswith("pg_") or role["superuser"] or role["createrole"] or role["createdb"]}
    return {name for name in roles.roles if roles.closure(name, "any") & powerful.union(holders)}


class Memberships:
    """Those of the source, and of a former owner in the new one, divided into what is granted and what is withheld."""

    def __init__(self, databases: Dict[str, Row]) -> None:
        self.roles, self.present, self.outside = source_roles(), target_roles(), roles_reaching_outside()
        owners = {(owner_of(name, databases[name]), databases[name]["owner"]) for name in REQUEST["databases"]}
        wanted = memberships_of(SOURCE) + [{"group": new, "member": old, "options": {}} for new, old in sorted(owners)
                                           if new != old and not self.roles[old]["rolsuper"]]
        existing = {(row["group"], row["member"]) for row in memberships_of(TARGET)}
        wanted = [row for row in wanted if not OF_SERVER.match(row["member"]) and not row["member"] == row["group"]]
        self.granted = [row for row in wanted if self.is_granted(row["group"], row["member"])]
        self.withheld = [row for row in wanted if not self.is_granted(row["group"], row["member"]) and (row["group"], row["member"]) not in existing]

    def is_granted(self, group: str, member: str) -> bool:
        """Each has a copied role on one side, so an abort can revoke it."""
        if OF_SERVER.match(group) or self.roles.get(group, {}).get("rolsuper"):
            return False
        return is_copied(group, self.present) or (is_copied(member, self.present) and group not in self.outside)

    def grant_sql(self, row: Row) -> str:
        """Nobody gets to manage a role of the cluster."""
        options = ["ADMIN OPTION"] * bool(row["options"].get("admin_option") and is_copied(row["group"], self.present))
        options += ["%s %s" % (name, row["options"][name + "_option"]) for name in ("inherit", "set") if name + "_option" in row["options"]]
        return "GRANT %s TO %s%s" % (sql_name(row["group"]), sql_name(row["member"]), " WITH " + ", ".join(options) if options else "")


def entry_sql(role: Optional[str], database: Optional[str], entry: str) -> str:
    name, _, value = entry.partition("=")
    return setting_sql(role or "", database or "", name, value)


def disable_sql(present: Dict[str, Row]) -> str:
    """Takes the login and the memberships from the roles that were copied. Howdah never drops a role."""
    copied = [name for name, role in present.items() if role["copied"]]
    return "".join(["ALTER ROLE %s NOLOGIN;\n" % sql_name(name) for name in copied] + [
        "REVOKE %s FROM %s CASCADE;\n" % (sql_name(row["group"]), sql_name(row["member"]))
        for row in memberships_of(TARGET) if row["group"] in copied or row["member"] in copied])


def copy_roles() -> List[str]:
    """Can be repeated. Returns the errors of settings and memberships that the cluster rejects."""
    roles, copied, present = source_roles(), roles_to_copy(), target_roles()
    missing = [name for name, role in roles.items() if name not in present and not name.startswith("pg_") and (role["used"] or not OF_SERVER.match(name))]
    TARGET.execute("BEGIN;\n%sCOMMIT" % "".join([disable_sql(present), *("CREATE ROLE %s;\n" % sql_name(name) for name in missing), *map(role_sql, copied)]))
    memberships = Memberships(databases_of(SOURCE))
    return TARGET.errors_of([entry_sql(role["rolname"], None, entry) for role in copied for entry in role["settings"]]
                            + [memberships.grant_sql(row) for row in memberships.granted])


def admit_logins(admits: bool = True) -> None:
    TARGET.execute("".join("ALTER ROLE %s %s;\n" % (sql_name(name), "LOGIN" if admits else "NOLOGIN") for name in copied_logins()))


def end_role_copies(keeps: bool) -> None:
    """A role that is not kept is disabled, until another migration copies it again."""
    present = target_roles()
    TARGET.execute("".join("COMMENT ON ROLE %s IS %s;\n" % (sql_name(name), sql_string(final_mark())) for name, role in present.items() if role["copied"])
                   if keeps else disable_sql(present))
