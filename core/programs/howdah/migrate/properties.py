"""The privileges and settings of a copy itself. They follow the source until the cutover, so they are set again before each comparison."""

from typing import Dict, List, Tuple

from howdah.access.privileges import LEVELS, private_sql
from howdah.access.roles import setting_sql
from howdah.compare.levels import Levels
from howdah.compare.settings import OF_SERVER as SERVER_SETTINGS, Settings, is_same
from howdah.migrate.catalog import databases_of, missing_tablespaces
from howdah.migrate.declared import DeclaredUsers, database_items
from howdah.migrate.order import MIGRATE
from howdah.migrate.origin import Origin
from howdah.migrate.roles import OF_SERVER, is_copied, target_roles
from howdah.migrate.servers import SOURCE, TARGET
from howdah.server.connection import Row
from howdah.server.loading import computing_settings, unpin_sql
from howdah.server.settings import SESSION
from howdah.server.sql import sql_name, sql_string


def server_settings(origin: Origin, target: Settings) -> Dict[str, str]:
    """What the source has for the whole server, and the cluster does not. As settings of the database, they yield to the same others."""
    ours, theirs = target.effective("", ""), origin.settings.effective("", "")
    own = origin.settings.entries[origin.name, ""]
    counted = (name for name in theirs if name not in own and (name in SERVER_SETTINGS or name in origin.settings.entries.get(("", ""), {})))
    return {name: value for name, value in ((name, theirs[name]) for name in counted) if value and not is_same(name, value, ours.get(name))}


def wanted_settings(origin: Origin, target: Settings) -> Dict[Tuple[str, str], str]:
    """By role and name. A role that the cluster had before gets the source's settings only in this database, unless the project has them."""
    wanted, users, present = {("", name): value for name, value in server_settings(origin, target).items()}, DeclaredUsers(), target_roles()
    for role in ["", *(name for name in present if not OF_SERVER.match(name))]:
        earlier = role if role in origin.access.roles.roles else users.user_of(role)
        values = dict(origin.settings.entries.get(("", earlier), {}) if role and not is_copied(role, present) else {})
        values.update(origin.settings.entries.get((origin.name, earlier), {}))
        wanted.update(((role, name), value) for name, value in values.items() if not users.sets(role, origin.new_name, name))
    unusable = ["timescaledb.restoring"] + ["default_tablespace", "temp_tablespaces"] * bool(missing_tablespaces(SOURCE, TARGET))
    return {key: value for key, value in wanted.items() if key[1] not in unusable}


def copy_settings(origin: Origin, copy: str) -> List[str]:
    """Returns the errors of those that the cluster rejects."""
    target = Settings(TARGET, "postgres", [])
    wanted = wanted_settings(origin, target)
    stale = [(role, name) for (database, role), values in target.entries.items() for name in values
             if database == copy and role != "postgres" and name != "timescaledb.restoring" and (role, name) not in wanted]
    return TARGET.errors_of([setting_sql(role, copy, name, wanted.get((role, name))) for role, name in [*stale, *wanted]])


def begin_loading(origin: Origin, copy: str) -> None:
    """Also for the workers of a subscription, which read money as the source's walsender writes it."""
    settings = dict(computing_settings(origin.writing_settings()), array_nulls="on", xmloption="content", transaction_timeout="0")
    settings.update({name: value.replace("\\", "") for name, value in SESSION.items()},
                    lc_monetary=SOURCE.with_defaults().execute("SHOW lc_monetary", origin.name))
    TARGET.errors_of([setting_sql("postgres", copy, name, value) for name, value in settings.items()])


def end_loading(copy: str) -> None:
    TARGET.execute(unpin_sql() + "ALTER ROLE postgres IN DATABASE %s RESET ALL" % sql_name(copy), copy)


def admitted_logins(origin: Origin) -> List[str]:
    """Those that keep what they had through PUBLIC. A login of the cluster does only if its namesake on the source uses the database,
    and the project gives it no level."""
    present, levels, users = target_roles(), Levels(origin.access), DeclaredUsers()
    return [login for login in origin.logins() if login in present and not OF_SERVER.match(login) and not users.level(login, origin.new_name) and (
        present[login]["copied"] or present[login]["migrated"] or login == origin.user or levels.excess(login, ""))]


def privacy_sql(origin: Origin, copy: str) -> str:
    held = [("DATABASE", copy, "CONNECT", "c"), ("DATABASE", copy, "TEMPORARY", "T"), ("SCHEMA", "public", "CREATE", "C")]
    objects, logins = origin.access.objects.by_name, ", ".join(map(sql_name, admitted_logins(origin)))
    statements = ""
    for kind, name, privilege, letter in held:
        item = objects.get("DATABASE" if kind == "DATABASE" else "SCHEMA public")
        if logins and item and origin.access.has("", item, letter):
            statements += "GRANT %s ON %s %s TO %s;\n" % (privilege, kind, sql_name(name), logins)
    return statements + private_sql(copy, origin.owner)


def copy_privileges(origin: Origin, copy: str) -> None:
    """The schema must exist."""
    database, items = "DATABASE " + sql_name(copy), database_items(origin.new_name)
    grants = [dict(grant, role=origin.owner if grant["role"] == origin.like["owner"] else grant["role"]) for grant in origin.like["grants"]]
    grants = [grant for grant in grants if grant["role"] == origin.owner or not OF_SERVER.match(grant["role"] or "")]
    grants += [dict(role=items["group:" + level], privilege=privilege, grantable=False)
               for level in LEVELS if level in items for privilege in LEVELS[level]["DATABASE"]]

    def grantee(grant: Row) -> str:
        return sql_name(grant["role"]) if grant["role"] else "PUBLIC"

    statements = ["REVOKE ALL ON %s FROM %s CASCADE" % (database, grantee(grant)) for grant in databases_of(TARGET)[copy]["grants"]]
    statements += ["GRANT %s ON %s TO %s%s" % (grant["privilege"], database, grantee(grant), " WITH GRANT OPTION" * grant["grantable"]) for grant in grants]
    statements.append("COMMENT ON %s IS %s" % (database, sql_string(origin.like["comment"] or "")))
    TARGET.execute("".join(statement + ";\n" for statement in statements) + (privacy_sql(origin, copy) if MIGRATE.private or "private" in items else ""), copy)


def set_open(copy: str, like: Row, is_open: bool) -> None:
    """A superuser can always connect."""
    TARGET.execute("ALTER DATABASE %s CONNECTION LIMIT %d" % (sql_name(copy), like["limit"] if is_open else 0))
