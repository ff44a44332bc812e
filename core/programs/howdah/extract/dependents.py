"""Finds the objects that are dropped with a table (CASCADE), and that a dump of the table does not have."""

import json
from typing import Dict, List

from howdah.extract.transfer import Connection
from howdah.server.sql import sql_string

LONGEST_RESULT = 30000  # bytes; Howdah keeps the last 64 KiB of the output

# An object is a part of the one on which it depends automatically or internally. Publication memberships, and constraint triggers
# that name the table in FROM, are exceptions. A view is dropped with its rule, and a foreign key with its part for a referenced partition.
# A view's definition cannot name the schema of the operator behind USING or NULLIF, so its statement sets the search path.
DEPENDENTS_SQL = """
WITH RECURSIVE edges AS (
    SELECT classid, objid, objsubid, refclassid, refobjid, refobjsubid, deptype IN ('a', 'i', 'P', 'S') AND classid <> 'pg_publication_rel'::regclass
        AND (classid, objid, refobjid) NOT IN (SELECT tableoid, oid, tgconstrrelid FROM pg_trigger WHERE NOT tgisinternal AND tgconstrrelid NOT IN (0, tgrelid)) AS is_part
    FROM pg_depend WHERE objid >= 16384
    UNION ALL SELECT refclassid, refobjid, 0, classid, objid, 0, false FROM pg_depend
    WHERE (classid = 'pg_rewrite'::regclass OR classid = 'pg_constraint'::regclass AND refclassid = classid) AND deptype = 'i' AND objid >= 16384
), dropped(classid, objid, objsubid, is_part) AS (
    SELECT 'pg_class'::regclass::oid, oid, 0, true FROM pg_class WHERE oid {family}
    UNION SELECT e.classid, e.objid, e.objsubid, e.is_part
    FROM dropped d JOIN edges e ON (refclassid, refobjid) = (d.classid, d.objid) AND d.objsubid IN (0, refobjsubid)
), whole AS (
    SELECT classid, objid, objsubid FROM dropped GROUP BY 1, 2, 3 HAVING NOT bool_or(is_part)
)
SELECT classid::int8, concat_ws(' ', type, identity) AS object, CASE type WHEN 'view' THEN (SELECT nspname || '.' || relname
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid = objid) ELSE '' END AS view, coalesce(
    (SELECT format('ALTER TABLE %s ADD CONSTRAINT %I %s;', conrelid::regclass, conname, pg_get_constraintdef(oid)) FROM pg_constraint
     WHERE (tableoid, oid) = (classid, objid) AND contype = 'f'),
    (SELECT format('BEGIN;\n%7$sCREATE VIEW %1$s%2$s AS\n%3$s\nREVOKE ALL ON %1$s FROM %5$s;\nALTER VIEW %1$s OWNER TO %4$s;\n%6$sCOMMIT;', identity,
                   ' WITH (' || array_to_string(reloptions, ', ') || ')', pg_get_viewdef(oid), relowner::regrole, {grantees}, array_to_string(ARRAY(
        SELECT format('GRANT %s ON %s TO %s%s;\n', string_agg(concat(privilege_type, ' (' || quote_ident(attname) || ')'), ', '), identity,
                      CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
        FROM (SELECT NULL, relacl UNION ALL SELECT attname, attacl FROM pg_attribute WHERE attrelid = objid) AS acls(attname, acl), aclexplode(acl)
        WHERE grantee <> relowner AND (grantee = 0 OR {roles}::jsonb ? pg_get_userbyid(grantee)) GROUP BY grantee, is_grantable
        UNION ALL SELECT format('ALTER VIEW %s ALTER %I SET DEFAULT %s;\n', identity, attname, pg_get_expr(adbin, adrelid))
        FROM pg_attrdef JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) WHERE adrelid = objid
        UNION ALL SELECT format('COMMENT ON %s IS %L;\n', coalesce('COLUMN ' || identity || '.' || quote_ident(attname), 'VIEW ' || identity), description)
        FROM pg_description d LEFT JOIN pg_attribute ON (attrelid, attnum) = (objoid, d.objsubid) WHERE (classoid, objoid) = (classid, objid)
        UNION ALL SELECT pg_get_triggerdef(oid) || ';\n' FROM pg_trigger WHERE tgrelid = objid
        UNION ALL SELECT pg_get_ruledef(oid) || '\n' FROM pg_rewrite WHERE ev_class = objid AND ev_type <> '1'), ''), (
        SELECT 'SET LOCAL search_path = ' || string_agg(DISTINCT oprnamespace::regnamespace::text, ', ') || ';\n'
        FROM pg_rewrite r JOIN pg_depend d ON (d.classid, d.objid) = (r.tableoid, r.oid)
        JOIN pg_operator o ON (o.tableoid, o.oid) = (refclassid, refobjid) WHERE ev_class = whole.objid))
     FROM pg_class WHERE (tableoid, oid) = (classid, objid) AND relkind = 'v'), '') AS statement
FROM whole, pg_identify_object(classid, objid, objsubid)
WHERE NOT (classid = 'pg_class'::regclass AND objid {family})
ORDER BY objid, objsubid"""


def shortened(missing: List[Dict[str, str]]) -> List[Dict[str, str]]:
    """The names are kept in preference to the statements. The last entry counts the names that do not fit."""
    kept: List[Dict[str, str]] = []
    size = 0
    for each in missing:
        size += len(json.dumps(dict(each, statement="")))
        if size > LONGEST_RESULT:
            return kept + [{"object": "(+%d)" % (len(missing) - len(kept)), "statement": ""}]
        kept.append(dict(each, statement=""))
    for entry, each in zip(kept, missing):
        size += len(json.dumps(each["statement"]))
        if size <= LONGEST_RESULT:
            entry.update(each)
    return kept


def missing_dependents(source: Connection, family: str, live: Connection) -> List[Dict[str, str]]:
    """Those that the running cluster lacks, oldest first. Views and foreign keys have the statement that creates them."""
    # Default privileges would open a view, and with it the table, to these roles.
    grantees = live.column("SELECT DISTINCT grantee::regrole::text FROM pg_default_acl, aclexplode(defaclacl) WHERE grantee NOT IN (0, defaclrole)")
    dependents = source.rows(DEPENDENTS_SQL.format(family=family, grantees=sql_string(", ".join(["PUBLIC"] + grantees)),
                                                   roles=sql_string(json.dumps(live.column("SELECT rolname FROM pg_roles"), ensure_ascii=False))))
    if not dependents:
        return []
    existing = set(live.column("SELECT concat_ws(' ', type, identity) FROM (SELECT DISTINCT classid, objid, objsubid FROM pg_depend "
                               "WHERE objid >= 16384 AND classid IN (%s)) objects, pg_identify_object(classid, objid, objsubid)"
                               % ", ".join({"%d::oid" % each["classid"] for each in dependents})))
    return shortened([{key: each[key] for key in ("object", "statement", "view") if key != "view" or each[key]} for each in dependents
                      if each["object"] not in existing])
