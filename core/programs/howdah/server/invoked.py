"""Finds the functions that run with the privileges of the role that creates a table or loads its rows.

Check constraints, domains, generated columns and partition keys call them. An index expression runs as its table's owner.
"""

import json
from typing import List

from howdah.server.connection import Database, Row
from howdah.server.sql import sql_string

# pg_depend does not record a dependency on a built-in function, so the expressions themselves are searched.
INVOKED_SQL = r"""WITH expressions(relation, type, tree) AS (
    SELECT conrelid, contypid, conbin::text FROM pg_constraint WHERE contype = 'c' AND oid >= 16384
    UNION ALL SELECT adrelid, 0, adbin::text FROM pg_attrdef JOIN pg_attribute a ON (attrelid, attnum) = (adrelid, adnum)
        WHERE to_jsonb(a) ->> 'attgenerated' <> ''
    UNION ALL SELECT partrelid, 0, partexprs::text FROM pg_partitioned_table),
calls AS (SELECT DISTINCT found[1]::oid AS called, coalesce(relowner, typowner) AS caller FROM expressions
    LEFT JOIN pg_class c ON c.oid = relation LEFT JOIN pg_type t ON t.oid = type,
    regexp_matches(tree, ':(?:op)?funcid (\d+)', 'g') AS found WHERE relation = 0 OR relation {relations})
SELECT DISTINCT p.oid::regprocedure::text AS signature, author.rolsuper AS acts_on_server
FROM calls JOIN pg_proc p ON p.oid = called JOIN pg_language l ON l.oid = prolang
JOIN pg_roles author ON author.oid = proowner JOIN pg_roles r ON r.oid = caller
WHERE NOT prosecdef AND (NOT author.rolsuper OR NOT r.rolsuper AND (p.oid < 16384 OR lanname = 'c') AND (
    provolatile = 'v' AND pronargs > 0 OR provolatile <> 'i' AND proname ~ '_to_xml|^pg_(?!column_size|typeof|input_)'))
ORDER BY 1"""

# The owner of an operator or a cast can have given it another function since the backup.
CONFINE_SQL = """SELECT format('ALTER FUNCTION %%s SECURITY DEFINER SET howdah.confined = on', p.oid::regprocedure)
FROM pg_proc p JOIN pg_roles r ON r.oid = proowner WHERE NOT rolsuper AND NOT prosecdef
AND (%s::jsonb ? p.oid::regprocedure::text OR p.oid IN (SELECT oprcode FROM pg_operator UNION SELECT castfunc FROM pg_cast))
\\gexec
"""

RELEASE_SQL = """SELECT format('ALTER FUNCTION %s SECURITY INVOKER RESET howdah.confined', oid::regprocedure)
FROM pg_proc WHERE 'howdah.confined=on' = ANY (proconfig) \\gexec
"""


def invoked_functions(database: Database, relations: str = "IS NOT NULL") -> List[Row]:
    """Those with which an ordinary role could use a superuser's privileges: its own functions, and those that
    `acts_on_server` marks, such as query_to_xml(). `relations` is a condition on their OID; every domain counts."""
    return database.server.rows(INVOKED_SQL.format(relations=relations), database.name)


def confine_sql(signatures: List[str]) -> str:
    """Makes the functions run as their owners, until RELEASE_SQL. Unlike SET ROLE, they cannot undo that."""
    return CONFINE_SQL % sql_string(json.dumps(signatures, ensure_ascii=False)) if signatures else ""
