"""Finds what changes the behavior of a database, but is not in its dump."""

from typing import List, Optional

from howdah.server.connection import Database

# USING, IS DISTINCT FROM, NULLIF and CASE cannot name the schema of their operator, so a restore can choose another.
# A row that is newer than initdb, or than its extension, has been changed. GRANT changes a row too, so a candidate
# counts only if the copy has another definition. Members of extensions are compared only within one version.
DEFINITIONS_SQL = """WITH objects(class, id, schema, written, definition) AS (
    SELECT tableoid, oid, pronamespace, xmin, concat_ws(' ', provolatile, prosecdef, proleakproof, proisstrict,
        CASE WHEN oid >= 16384 THEN md5(prosrc) END) FROM pg_proc
    UNION ALL SELECT tableoid, oid, dictnamespace, xmin, dictinitoption FROM pg_ts_dict
    UNION ALL SELECT tableoid, oid, cfgnamespace, NULL, (SELECT string_agg(maptokentype || ' ' || mapdict::regdictionary,
        ' ' ORDER BY maptokentype, mapseqno) FROM pg_ts_config_map WHERE mapcfg = c.oid) FROM pg_ts_config c
    UNION ALL SELECT tableoid, oid, oprnamespace, xmin, '' FROM pg_operator
    UNION ALL SELECT tableoid, oid, 11, xmin, castcontext::text FROM pg_cast WHERE oid < 16384
    UNION ALL SELECT tableoid, oid, typnamespace, xmin, '' FROM pg_type WHERE typrelid = 0 AND typelem = 0
    UNION ALL SELECT tableoid, oid, relnamespace, xmin, '' FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'v')),
initdb AS (SELECT coalesce(min(xmin::text::int8), 1000) AS ended FROM pg_depend
    WHERE classid = 'pg_language'::regclass AND deptype = 'e' AND objid < 16384),
privileges(name, written, owner, acl) AS (
    SELECT 'schema ' || nspname, xmin, nspowner, nspacl FROM pg_namespace WHERE nspname = 'information_schema'
    UNION ALL SELECT oid::regclass::text, xmin, relowner, relacl FROM pg_class
    WHERE relnamespace = to_regnamespace('information_schema') AND relkind IN ('r', 'v'))
SELECT (SELECT type || ' ' || identity FROM pg_identify_object(class, id, 0)) AS name, definition, 0::int8 AS relation,
    extname || ' ' || extversion AS extension, written IS NULL AND id < 16384 AS is_optional
FROM objects CROSS JOIN initdb LEFT JOIN pg_depend d ON (classid, objid, deptype) = (class, id, 'e')
    LEFT JOIN pg_extension e ON e.oid = refobjid
WHERE CASE WHEN e.oid IS NULL THEN objects.schema IN (11, to_regnamespace('information_schema'))
        AND ({all} OR id >= 16384 OR written IS NULL OR written::text::int8 > ended)
    ELSE definition <> '' AND ({all} OR written IS NULL OR age(written) < age(e.xmin)) END
UNION ALL SELECT 'privileges on ' || name, ARRAY(SELECT grantee::regrole || privilege_type FROM aclexplode(acl)
    WHERE grantee <> owner ORDER BY 1)::text, 0, NULL, true
FROM privileges, initdb WHERE {all} OR written::text::int8 > ended
UNION ALL SELECT 'invalid unique index ' || indexrelid::regclass, '', indrelid::int8, NULL, false
FROM pg_index JOIN pg_class c ON c.oid = indexrelid
WHERE indisunique AND indisready AND NOT indisvalid AND relkind = 'i' AND relpersistence <> 't'
UNION ALL SELECT DISTINCT format('disabled triggers of %I on %s', conname, tgrelid::regclass), '', tgrelid::int8, NULL,
    false FROM pg_trigger JOIN pg_constraint c ON c.oid = tgconstraint
WHERE tgisinternal AND contype <> 't' AND tgenabled IN ('D', 'R')
UNION ALL SELECT DISTINCT format('operator %s in %s %s', refobjid::regoperator, user_.type, user_.identity), '',
    coalesce(polrelid, conrelid, tgrelid, indrelid, adrelid, 0)::int8, NULL, false
FROM pg_depend d LEFT JOIN pg_policy p ON (p.tableoid, p.oid) = (classid, objid)
    LEFT JOIN pg_constraint c ON (c.tableoid, c.oid) = (classid, objid)
    LEFT JOIN pg_trigger t ON (t.tableoid, t.oid) = (classid, objid)
    LEFT JOIN pg_attrdef a ON (a.tableoid, a.oid) = (classid, objid)
    LEFT JOIN pg_index ON ('pg_class'::regclass::oid, indexrelid) = (classid, objid)
    LEFT JOIN pg_rewrite w ON (w.tableoid, w.oid) = (classid, objid),
    pg_identify_object(CASE WHEN adrelid IS NULL THEN classid ELSE 'pg_class'::regclass::oid END,
        coalesce(adrelid, objid), coalesce(adnum, objsubid)) AS user_
WHERE refclassid = 'pg_operator'::regclass AND refobjid >= 16384 AND deptype = 'n' AND indisvalid IS NOT FALSE
    AND classid NOT IN ('pg_amop'::regclass, 'pg_operator'::regclass) AND user_.identity !~ '(^| )pg_temp'
    AND NOT EXISTS (SELECT FROM pg_depend e WHERE e.deptype = 'e'
        AND e.objid = coalesce(ev_class, polrelid, nullif(conrelid, 0), indrelid, adrelid, d.objid))"""
EXTENSIONS_SQL = "SELECT extname || ' ' || extversion FROM pg_extension"


def left_out(original: Database, copy: Database, relations: Optional[List[int]] = None) -> List[str]:
    """Objects in the system's schemas, changes to built-in objects and those of extensions, and constraints that are
    only partly enforced. With `relations`, only what belongs to those."""
    rows = original.server.rows(DEFINITIONS_SQL.format(all="false"), original.name)
    copied = {row["name"]: row["definition"] for row in copy.server.rows(DEFINITIONS_SQL.format(all="true"), copy.name)}
    extensions = [None] + copy.server.column(EXTENSIONS_SQL, copy.name)
    return sorted(
        row["name"]
        for row in rows
        if row["extension"] in extensions and (relations is None or row["relation"] in relations)
        if (copied[row["name"]] != row["definition"] if row["name"] in copied else not row["is_optional"])
    )
