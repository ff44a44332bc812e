"""Gives the objects of a copy to its new owner, and to the groups of the project's users."""

from howdah.access.catalog import Items
from howdah.access.privileges import LEVELS, levels_sql
from howdah.migrate.declared import database_items
from howdah.migrate.origin import Origin
from howdah.migrate.servers import TARGET
from howdah.server.sql import sql_string

OWNED = [("pg_namespace", "nspowner", "true"), ("pg_class", "relowner", "relkind NOT IN ('i', 'I', 't', 'c')"), ("pg_type", "typowner", "true"),
         ("pg_operator", "oprowner", "true"), ("pg_opclass", "opcowner", "true"), ("pg_opfamily", "opfowner", "true"),
         ("pg_collation", "collowner", "true"), ("pg_conversion", "conowner", "true"), ("pg_ts_config", "cfgowner", "true"),
         ("pg_ts_dict", "dictowner", "true"), ("pg_statistic_ext", "stxowner", "true"), ("pg_largeobject_metadata", "lomowner", "true"),
         ("pg_foreign_server", "srvowner", "true"),
         # The owner of such a function could run code as a superuser, or as the operating system's user.
         ("pg_proc", "proowner", "prorettype <> 'event_trigger'::regtype AND (prokind = 'a' OR prolang IN (SELECT oid FROM pg_language WHERE lanpltrusted))")]

# REASSIGN OWNED refuses the bootstrap superuser, and would also change other databases. A part, such as the sequence of a column, follows its whole.
REASSIGN_SQL = """SELECT format('ALTER %s %s OWNER TO %I', CASE type WHEN 'statistics object' THEN 'statistics' ELSE type END, identity, {new})
FROM (SELECT CASE class WHEN 'pg_largeobject_metadata'::regclass THEN 'pg_largeobject'::regclass ELSE class END, id FROM ({owned}) AS owned(class, id))
    AS objects(class, id), pg_identify_object(class, id, 0)
WHERE (id >= 16384 OR identity = 'public' OR type = 'large object') AND coalesce(schema, identity) !~ '^pg_(toast_)?temp_' AND NOT EXISTS (
    SELECT FROM pg_depend WHERE classid = class AND objid = id AND objsubid = 0 AND (deptype IN ('e', 'i') OR deptype = 'a' AND type = 'sequence')) \\gexec
SELECT format('ALTER DEFAULT PRIVILEGES FOR ROLE %I %s %s %s ON %s %s %s', {new}, 'IN SCHEMA ' || nullif(defaclnamespace, 0)::regnamespace, verb, privilege_type,
    CASE defaclobjtype WHEN 'r' THEN 'TABLES' WHEN 'S' THEN 'SEQUENCES' WHEN 'f' THEN 'FUNCTIONS' WHEN 'T' THEN 'TYPES' WHEN 'n' THEN 'SCHEMAS'
    ELSE 'LARGE OBJECTS' END, word, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
FROM pg_default_acl, LATERAL (SELECT 'REVOKE', 'FROM', 0::oid, 'ALL' WHERE defaclnamespace = 0 UNION ALL
    SELECT 'GRANT', 'TO', grantee, privilege_type FROM aclexplode(defaclacl) WHERE grantee <> defaclrole) AS changes(verb, word, grantee, privilege_type)
WHERE defaclrole = {old} ORDER BY verb DESC \\gexec
SELECT format('CREATE USER MAPPING IF NOT EXISTS FOR %I SERVER %I %s', {new}, srvname, (SELECT 'OPTIONS (' || string_agg(format('%I %L', option_name, option_value), ', ')
    || ')' FROM pg_options_to_table(umoptions))) FROM pg_user_mappings WHERE umuser = {old} \\gexec
"""


def change_owner(origin: Origin, copy: str) -> None:
    if origin.owner != origin.like["owner"]:
        old = "(SELECT oid FROM pg_roles WHERE rolname = %s)" % sql_string(origin.like["owner"])
        owned = " UNION ALL ".join("SELECT tableoid, oid FROM %s WHERE %s = %s AND %s" % (table, column, old, condition) for table, column, condition in OWNED)
        TARGET.execute(REASSIGN_SQL.format(new=sql_string(origin.owner), old=old, owned=owned), copy, None)


def grant_levels(origin: Origin, copy: str, applied: Items) -> Items:
    """Returns the items that the copy then has. A group that the source has too keeps its privileges, so what was hidden from it stays hidden."""
    wanted, grantees = database_items(origin.new_name), [grant["role"] for grant in origin.like["grants"]]
    kept = {level: origin.owner for level in LEVELS if wanted.get("group:" + level, "") in grantees}
    TARGET.execute(levels_sql(copy, dict(kept, **applied), wanted), copy, None)
    return dict(applied, **wanted)
