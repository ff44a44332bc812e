"""Reads what decides a login's access. The queries need no superuser, and run on PostgreSQL 11 and later."""

import collections
import re
from typing import Dict, FrozenSet, List, NamedTuple, Optional, Set, Tuple

from howdah.server.connection import Row, Server

PUBLIC = ""
Acl = Tuple[Tuple[str, str], ...]  # grantees, and the letters of their privileges

ROLES_SQL = """SELECT rolname AS name, rolcanlogin AS login, rolsuper AS superuser, rolbypassrls AS bypassrls,
    rolcreaterole AS createrole, rolcreatedb AS createdb, rolreplication AS replication,
    (SELECT coalesce(json_agg(json_build_object('name', pg_get_userbyid(roleid), 'any', true,
        'inherit', coalesce(to_jsonb(m) -> 'inherit_option', to_jsonb(rolinherit)),
        'set', coalesce(to_jsonb(m) -> 'set_option', 'true'))), '[]')
     FROM pg_auth_members m WHERE member = r.oid) AS groups
FROM pg_roles r"""

# Of the system's objects, it has the password hashes, and the restricted functions that somebody has been granted.
# pg_depend does not have the dependencies of a view on a system catalog.
OBJECTS_SQL = """WITH of_extension AS (SELECT classid, objid FROM pg_depend WHERE deptype = 'e'),
schemas AS (SELECT oid, nspname, nspowner, nspacl FROM pg_namespace
    WHERE nspname !~ '^(pg_(toast|temp_)|information_schema$)'),
relations AS (SELECT c.*, c.oid AS id, nspname, CASE relkind WHEN 'S' THEN 'SEQUENCE ' ELSE 'TABLE ' END || nspname
        || '.' || relname AS name
    FROM pg_class c JOIN schemas n ON n.oid = relnamespace WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S')
        AND (nspname <> 'pg_catalog' OR relname IN ('pg_authid', 'pg_shadow'))),
columns AS (SELECT attrelid AS id, json_object_agg(attname, attacl) AS columns FROM pg_attribute
    WHERE attacl IS NOT NULL AND NOT attisdropped GROUP BY 1),
policies AS (SELECT polrelid AS id, json_agg(json_build_object('command', polcmd, 'permissive', polpermissive,
    'name', CASE WHEN concat(pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid)) ~ '^(true)+$'
        THEN '*' ELSE 'policy ' || polname END,
    'roles', ARRAY(SELECT CASE role WHEN 0 THEN '' ELSE pg_get_userbyid(role) END FROM unnest(polroles) AS role))
    ORDER BY polname) AS policies FROM pg_policy GROUP BY 1),
used AS (SELECT ev_class, refobjid, refobjsubid FROM pg_rewrite w JOIN pg_depend ON objid = w.oid
        WHERE classid = 'pg_rewrite'::regclass AND refclassid = 'pg_class'::regclass AND ev_type = '1'
    UNION SELECT ev_class, id, 0 FROM pg_rewrite, relations WHERE nspname = 'pg_catalog' AND ev_class >= 16384
        AND ev_type = '1' AND strpos(ev_action::text, ':relid ' || id || ' ') > 0),
bases AS (SELECT ev_class AS id, json_object_agg(name, names) AS bases FROM (
    SELECT ev_class, name, array_remove(array_agg(attname), NULL) AS names FROM used JOIN relations ON id = refobjid
        LEFT JOIN pg_attribute ON attrelid = id AND attnum = refobjsubid
    WHERE id <> ev_class AND relkind <> 'S' GROUP BY 1, 2) AS base GROUP BY 1),
parents AS (SELECT inhrelid AS id, json_agg(name) AS parents FROM pg_inherits JOIN relations ON id = inhparent
    GROUP BY 1),
children AS (SELECT inhparent AS id, json_agg(name) AS children FROM pg_inherits JOIN relations ON id = inhrelid
    GROUP BY 1)
SELECT name, nspname AS schema, pg_get_userbyid(relowner) AS owner,
    coalesce(relacl, acldefault(CASE relkind WHEN 'S' THEN 's' ELSE 'r' END::"char", relowner)) AS acl,
    ('pg_class'::regclass::oid, id) IN (SELECT * FROM of_extension) AS of_extension,
    json_strip_nulls(json_build_object('relkind', relkind, 'columns', columns, 'bases', bases, 'parents', parents,
        'policies', CASE WHEN relrowsecurity THEN coalesce(policies, '[]') END, 'forces', relforcerowsecurity,
        'invoker', array_to_string(reloptions, ',') ~* 'security_invoker=(t|y|on|1)', 'triggers', relhastriggers,
        'children', CASE WHEN current_setting('server_version_num')::int < 130000 THEN children END,
        'writes', CASE WHEN relkind = 'v' AND id >= 16384 THEN pg_relation_is_updatable(id, true) END)) AS more
FROM relations LEFT JOIN columns USING (id) LEFT JOIN policies USING (id) LEFT JOIN bases USING (id)
    LEFT JOIN parents USING (id) LEFT JOIN children USING (id)
UNION ALL SELECT 'SCHEMA ' || nspname, NULL, pg_get_userbyid(nspowner), coalesce(nspacl, acldefault('n', nspowner)),
    nspname = 'pg_catalog' OR ('pg_namespace'::regclass::oid, oid) IN (SELECT * FROM of_extension), '{}' FROM schemas
UNION ALL SELECT format('FUNCTION %s.%s(%s)', nspname, proname, oidvectortypes(proargtypes)), nspname,
    pg_get_userbyid(proowner), coalesce(proacl, acldefault('f', proowner)), false,
    json_build_object('definer', prosecdef)
FROM pg_proc p JOIN schemas n ON n.oid = pronamespace
    LEFT JOIN pg_init_privs ON objoid = p.oid AND classoid = 'pg_proc'::regclass
WHERE prorettype NOT IN ('trigger'::regtype, 'event_trigger'::regtype) AND CASE
    WHEN p.oid < 16384 THEN NOT proacl <@ initprivs
    WHEN ('pg_proc'::regclass::oid, p.oid) IN (SELECT * FROM of_extension)
    THEN proacl IS NOT NULL AND (initprivs IS NULL OR NOT proacl <@ initprivs) ELSE true END
UNION ALL SELECT 'EXTENSION ' || extname, NULL, pg_get_userbyid(extowner), '{}', false, '{}' FROM pg_extension
UNION ALL SELECT 'DATABASE', NULL, pg_get_userbyid(datdba), coalesce(datacl, acldefault('d', datdba)), false, '{}'
    FROM pg_database WHERE datname = current_database()
UNION ALL (SELECT concat('LARGE OBJECTS of ', pg_get_userbyid(lomowner), ' with ' || acl), NULL,
    pg_get_userbyid(lomowner), coalesce(acl::aclitem[], acldefault('L', lomowner)), false, '{}'
    FROM (SELECT DISTINCT lomowner, lomacl::text AS acl FROM pg_largeobject_metadata) AS kinds ORDER BY 1 LIMIT 1000)"""

# The privileges that each kind of object can have. "o" stands for ownership.
LETTERS = dict(
    DATABASE="cCTo", SCHEMA="UCo", TABLE="rawdDxto", SEQUENCE="rwUo", FUNCTION="Xo", LARGE="rwo", EXTENSION="o"
)


class Policy(NamedTuple):
    name: str  # "*" if it is always true
    command: str
    permissive: bool
    roles: FrozenSet[str]


class Securable(NamedTuple):
    """An object without its name. Equal ones give a login equal access, so a large database has few of them."""

    kind: str
    schema: str
    owner: str
    acl: Acl
    letters: str
    of_extension: bool = False
    columns: Tuple[Tuple[str, Acl], ...] = ()
    policies: Optional[Tuple[Policy, ...]] = None  # None without row security
    forces_policies: bool = False
    bases: Tuple[Tuple[str, Tuple[str, ...]], ...] = ()  # of a view: the relations and columns that it reads
    writes_base: bool = False
    is_invoker: bool = False
    is_definer: bool = False
    children: Tuple[str, ...] = ()  # before PostgreSQL 13, TRUNCATE checks their privileges too


class Roles:
    def __init__(self, server: Server) -> None:
        self.roles: Dict[str, Row] = {row["name"]: row for row in server.rows(ROLES_SQL)}

    def has(self, role: str, attribute: str) -> bool:
        return bool(self.roles.get(role, {}).get(attribute))

    def closure(self, role: str, option: str) -> Set[str]:
        """The role, and those that it reaches through memberships with the option: inherit, set or any."""
        found = [role]
        for member in found:
            groups = self.roles.get(member, {}).get("groups", [])
            found += {group["name"] for group in groups if group[option]}.difference(found)
        return set(found)

    def logins(self) -> List[str]:
        return sorted(name for name, role in self.roles.items() if role["login"])


def parse_acl(items: List[str]) -> Acl:
    found = [re.findall(r'^(?:"((?:[^"]|"")*)"|([^=]*))=([^/]*)', item)[0] for item in items]
    return tuple(sorted((quoted.replace('""', '"') or plain, letters) for quoted, plain, letters in found))


def securable_of(row: Row) -> Securable:
    more, kind = row["more"], row["name"].split(" ")[0]
    letters, bases = LETTERS[kind], more.get("bases", {}) if more.get("relkind") == "v" else {}
    if more.get("relkind") in ("v", "m"):
        letters = "ro" + "".join(letter for letter, bit in zip("wad", (4, 8, 16)) if more.get("writes", 0) & bit)
    policies = [Policy(**dict(one, roles=frozenset(one["roles"]))) for one in more.get("policies", [])]
    return Securable(
        kind,
        row["schema"] or "",
        row["owner"],
        parse_acl(row["acl"]),
        letters,
        of_extension=row["of_extension"],
        columns=tuple(sorted((name, parse_acl(acl)) for name, acl in more.get("columns", {}).items())),
        policies=tuple(policies) if "policies" in more else None,
        forces_policies=more.get("forces", False),
        bases=tuple(sorted((name, tuple(columns)) for name, columns in bases.items())),
        writes_base=len(bases) == 1 and not more["triggers"],
        is_invoker=more.get("invoker", False),
        is_definer=more.get("definer", False),
        children=tuple(more.get("children", [])),
    )


class Objects:
    """Those of one database, from the rows of OBJECTS_SQL. A name begins with the kind: "TABLE public.orders"."""

    def __init__(self, rows: List[Row]) -> None:
        self.by_name = {row["name"]: securable_of(row) for row in rows}
        self.parents: Dict[str, List[str]] = {row["name"]: row["more"].get("parents", []) for row in rows}
        # The relations whose rows a table or a materialized view shows without their privileges and policies.
        self.contents: Dict[str, List[str]] = collections.defaultdict(list)
        for row in rows:
            self.contents[row["name"]] += row["more"].get("bases", []) if row["more"].get("relkind") == "m" else []
            for parent in self.parents[row["name"]]:
                self.contents[parent].append(row["name"])
