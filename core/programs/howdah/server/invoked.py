"""Finds the functions that run with the privileges of the role that creates a table or loads its rows.

Check constraints, domains, generated columns and partition keys call them, and so do the default arguments of what
these call. An index expression runs as its table's owner.
"""

import json
from typing import List, Optional

from howdah.server.connection import Database, Row
from howdah.server.sql import sql_string

# pg_depend does not record a dependency on a built-in function, so the expressions themselves are searched.
CALLS_SQL = r"""WITH RECURSIVE expressions(relation, type, tree) AS (
    SELECT conrelid, contypid, conbin::text FROM pg_constraint WHERE contype = 'c' AND oid >= 16384
    UNION ALL SELECT adrelid, 0, adbin::text FROM pg_attrdef JOIN pg_attribute a ON (attrelid, attnum) = (adrelid, adnum)
        WHERE to_jsonb(a) ->> 'attgenerated' <> ''
    UNION ALL SELECT partrelid, 0, partexprs::text FROM pg_partitioned_table),
calls(called, caller) AS (SELECT found[1]::oid, coalesce(relowner, typowner) FROM expressions
    LEFT JOIN pg_class c ON c.oid = relation LEFT JOIN pg_type t ON t.oid = type,
    regexp_matches(tree, ':(?:op)?funcid (\d+)', 'g') AS found WHERE relation = 0 OR relation {relations} {others}
    UNION SELECT found[1]::oid, proowner FROM calls JOIN pg_proc p ON p.oid = called,
        regexp_matches(proargdefaults::text, ':(?:op)?funcid (\d+)', 'g') AS found)
"""

NAMES_SQL = "SELECT DISTINCT proname FROM calls JOIN pg_proc p ON p.oid = called"

INVOKED_SQL = """SELECT DISTINCT p.oid::regprocedure::text AS signature, author.rolsuper AS acts_on_server
FROM calls JOIN pg_proc p ON p.oid = called JOIN pg_language l ON l.oid = prolang
JOIN pg_roles author ON author.oid = proowner JOIN pg_roles r ON r.oid = caller
WHERE NOT prosecdef AND (NOT author.rolsuper OR NOT r.rolsuper AND (p.oid < 16384 OR lanname = 'c') AND (
    provolatile = 'v' AND pronargs > 0 OR provolatile <> 'i' AND proname ~ '_to_xml|^pg_(?!column_size|typeof|input_)'))
ORDER BY 1"""

# A dump names its functions, operators and casts, and their owners can have replaced them since the backup.
REPLACEMENTS_SQL = """UNION SELECT oid, proowner FROM pg_proc WHERE prokind = 'f' AND (
    %s::jsonb ? proname OR oid IN (SELECT castfunc FROM pg_cast))
UNION SELECT oprcode::oid, oprowner FROM pg_operator"""

CONFINE_SQL = """SELECT format('ALTER FUNCTION %%s SECURITY DEFINER SET howdah.confined = on', oid::regprocedure)
FROM pg_proc WHERE %s::jsonb ? oid::regprocedure::text \\gexec
"""

RELEASE_SQL = """SELECT format('ALTER FUNCTION %s SECURITY INVOKER RESET howdah.confined', oid::regprocedure)
FROM pg_proc WHERE 'howdah.confined=on' = ANY (proconfig) \\gexec
"""


def json_string(names: List[str]) -> str:
    return sql_string(json.dumps(names, ensure_ascii=False))


def invoked_functions(database: Database, relations: str = "IS NOT NULL", live: Optional[Database] = None) -> List[Row]:
    """Those with which an ordinary role could use a superuser's privileges: its own functions, and those that
    `acts_on_server` marks, such as query_to_xml(). `relations` is a condition on their OID; every domain counts.

    If the relations are loaded into a `live` database, the result has the functions and domains of that one."""
    calls = CALLS_SQL.format(relations=relations, others="")
    found = database.server.rows(calls + INVOKED_SQL, database.name)
    if not live:
        return found
    others = REPLACEMENTS_SQL % json_string(database.server.column(calls + NAMES_SQL, database.name))
    replaced = live.server.rows(CALLS_SQL.format(relations="IS NULL", others=others) + INVOKED_SQL, live.name)
    return [row for row in found if row["acts_on_server"]] + replaced


def confine_sql(signatures: List[str]) -> str:
    """Makes the functions run as their owners, until RELEASE_SQL. Unlike SET ROLE, they cannot undo that."""
    return CONFINE_SQL % json_string(signatures) if signatures else ""
