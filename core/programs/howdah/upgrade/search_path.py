"""From version 17 on, ANALYZE, CREATE INDEX, REINDEX, REFRESH MATERIALIZED VIEW and others search only pg_catalog and pg_temp.
Finds the functions that they call and that need another schema. Dynamic SQL is not examined."""

import re
from collections import defaultdict
from typing import Dict, Iterator, List, Set, Tuple

from howdah.upgrade.common import add_finding, query_rows
from howdah.upgrade.function_bodies import Function, outside_extensions, tokens_of

# A node is the OID of a function, or "o" and that of an operator, or "v" and that of a view.
USES = """(SELECT classid, objid, CASE refclassid WHEN 'pg_proc'::regclass THEN '' WHEN 'pg_operator'::regclass THEN 'o' ELSE 'v' END || refobjid AS node
           FROM pg_depend WHERE refobjid >= 16384 AND deptype = 'n' AND (refclassid IN ('pg_proc'::regclass, 'pg_operator'::regclass)
               OR refclassid = 'pg_class'::regclass AND refobjid IN (SELECT oid FROM pg_class WHERE relkind = 'v'))) AS uses"""

# Each node that an index, a materialized view or a statistics object uses, with one such object.
MAINTAINED_SQL = """
    SELECT 'maintained', node, min(name) FROM (
        SELECT node, 'index ' || indexrelid::regclass FROM {uses} JOIN pg_index ON classid = 'pg_class'::regclass AND indexrelid = objid WHERE {index}
        UNION ALL SELECT node, 'materialized view ' || ev_class::regclass
        FROM {uses} JOIN pg_rewrite ON classid = 'pg_rewrite'::regclass AND pg_rewrite.oid = objid JOIN pg_class ON pg_class.oid = ev_class
        WHERE relkind = 'm' AND {view}
        UNION ALL SELECT node, format('statistics object %s.%I', stxnamespace::regnamespace, stxname)
        FROM {uses} JOIN pg_statistic_ext ON classid = 'pg_statistic_ext'::regclass AND pg_statistic_ext.oid = objid WHERE {statistics}
    ) AS maintained (node, name) GROUP BY node ORDER BY 3, 2""".format(
    uses=USES, index=outside_extensions("pg_class", "indrelid"), view=outside_extensions("pg_class", "ev_class"),
    statistics=outside_extensions("pg_class", "stxrelid"))

GRAPH_SQL = """
    SET jit = off;
    SELECT 'keyword', word, '', '' FROM pg_get_keywords() WHERE catcode IN ('R', 'C');
    SELECT DISTINCT 'edge', CASE classid WHEN 'pg_proc'::regclass THEN objid::text WHEN 'pg_operator'::regclass THEN 'o' || objid ELSE 'v' || ev_class END,
        '', node
    FROM %s LEFT JOIN pg_rewrite ON classid = 'pg_rewrite'::regclass AND pg_rewrite.oid = objid AND ev_type = '1'
    WHERE classid IN ('pg_proc'::regclass, 'pg_operator'::regclass) OR ev_class IS NOT NULL;
    SELECT kind, name, nspname, node FROM (
        SELECT 'function', proname, pronamespace, oid::text FROM pg_proc
        UNION ALL SELECT 'relation', relname, relnamespace, CASE relkind WHEN 'v' THEN 'v' || oid END FROM pg_class WHERE relkind NOT IN ('i', 'I', 't')
        UNION ALL SELECT 'type', typname, typnamespace, '' FROM pg_type WHERE typrelid = 0 AND NOT starts_with(typname, '_')
        UNION ALL SELECT 'operator', oprname, oprnamespace, 'o' || oid FROM pg_operator
        UNION ALL SELECT 'collation', collname, collnamespace, '' FROM pg_collation
        UNION ALL SELECT 'search', cfgname, cfgnamespace, '' FROM pg_ts_config
        UNION ALL SELECT 'search', dictname, dictnamespace, '' FROM pg_ts_dict
    ) AS objects (kind, name, namespace, node) JOIN pg_namespace ON pg_namespace.oid = namespace
    WHERE nspname <> 'information_schema' AND NOT starts_with(nspname, 'pg_temp_')""" % USES

Reference = Tuple[str, str, str]  # the kind of object, and the tokens of its schema ("" = none) and of its name

PLPGSQL_KEYWORDS = {"if", "elsif", "while", "return", "query", "filter", "over"}
AFTER_FROM = {"where", "group", "order", "having", "window", "limit", "union", "intersect", "except", "into", "set", "returning", "loop", "for"}
# The kind of object that a string constant names, by its type or by the function whose first argument it is.
CONSTANT_KINDS = {"regclass": "relation", "nextval": "relation", "currval": "relation", "regtype": "type", "regproc": "function",
                  **dict.fromkeys("regconfig regdictionary unaccent ts_lexize ts_headline to_tsvector to_tsquery plainto_tsquery phraseto_tsquery "
                                  "websearch_to_tsquery json_to_tsvector jsonb_to_tsvector".split(), "search")}


def constant_references(tokens: List[str], at: int) -> Iterator[Reference]:
    kind = CONSTANT_KINDS.get(tokens[at + 2], "") if tokens[at + 1] == "::" else ""
    if not kind and tokens[at - 1] == "(":
        kind = CONSTANT_KINDS.get(tokens[at - 2], "")
        if kind == "search" and tokens[at + 1] != ",":  # the only argument is the text
            return
    name = tokens_of(tokens[at][1:]) if kind else []
    if len(name) == 1:
        yield kind, "", name[0]


def references_of(body: str) -> Iterator[Reference]:
    """Judges by the position of each name, so that a column or a variable with the name of a table is not a reference."""
    tokens = [";"] * 3 + tokens_of(body) + [";"] * 5
    ctes = set(re.findall(r"\0(?:with|recursive|,)\0([^\0]+)\0(?:\(\0[^()]*\)\0)?as\0(?:not\0)?(?:materialized\0)?\(", "\0".join(tokens)))
    clauses = [""]  # for each open parenthesis: "cast", "query", "from" or ""
    is_declaring = False
    for at in range(3, len(tokens) - 5):
        token, after = tokens[at], tokens[at + 1]
        schema, start = (tokens[at - 2], at - 2) if tokens[at - 1] == "." else ("", at)
        before = tokens[start - 1]
        if token == "(":
            is_join = clauses[-1] == "from" and before in ("from", "join")
            clauses.append("cast" if before == "cast" else "from" if is_join else "")
        elif token in (")", ";"):
            clauses = (clauses[:-1] if token == ")" else []) or [""]
        elif token in ("declare", "begin") and not schema:
            is_declaring = token == "declare"
        elif token in ("select", "perform", "update", "delete", "values") or (token in AFTER_FROM and clauses[-1] == "from"):
            clauses[-1] = "query"
        elif token == "from" and clauses[-1] == "query" and before != "distinct":
            clauses[-1] = "from"
        elif token[0] == "'":
            yield from constant_references(tokens, at)
        elif token[0] in "+-*/<>=~!@#%^&|`?":
            yield "operator", schema, token
        elif after == ".":
            if not schema and tokens[at + 3:at + 5] == ["%", "type"]:
                yield "relation", "", token
        elif (before == "::" or (before == "as" and clauses[-1] == "cast") or tokens[at + 1:at + 3] == ["%", "rowtype"]
              or (is_declaring and after != "%" and before != "declare" and (before == "constant" or tokens[start - 2] in ("declare", ";")))):
            yield "type", schema, token
            yield "relation", schema, token
        elif before == "collate":
            yield "collation", schema, token
        elif not schema and token in ctes:
            continue
        elif before in ("update", "only") or (before == "into" and tokens[start - 2] in ("insert", "merge")):
            yield "relation", schema, token
        elif after == "(":
            if before != "as" and token not in PLPGSQL_KEYWORDS:
                yield "function", schema, token
        elif clauses[-1] == "from" and before in ("from", "join", ",", "(") and tokens[start - 2] != "distinct":
            yield "relation", schema, token
        elif after[0] == "'":
            yield "type", schema, token


class Catalog:
    def __init__(self, database: str) -> None:
        self.keywords: Set[str] = set()
        self.edges: Dict[str, List[str]] = defaultdict(list)
        self.objects: Dict[Tuple[str, str], List[Tuple[str, str]]] = defaultdict(list)  # schemas and nodes, by kind and name
        for kind, name, schema, node in query_rows(4, GRAPH_SQL, database):
            if kind == "keyword":
                self.keywords.add(name)
            elif kind == "edge":
                self.edges[name].append(node)
            else:
                self.objects[kind, name].append((schema, node))

    def examine(self, body: str) -> Tuple[List[str], List[str]]:
        """Returns the names that lack a schema, and the nodes that the body names with a schema."""
        unqualified: List[str] = []
        nodes: List[str] = []
        for kind, schema, token in references_of(body):
            name = unquoted(token)
            found = self.objects.get((kind, name), [])
            if schema:
                nodes += [node for other, node in found if node and other == unquoted(schema)]
            elif found and token not in self.keywords and all(other != "pg_catalog" for other, _ in found):
                is_builtin_type = kind == "relation" and any(other == "pg_catalog" for other, _ in self.objects.get(("type", name), []))
                if not is_builtin_type:
                    unqualified.append(name)
        return sorted(set(unqualified)), nodes


def unquoted(token: str) -> str:
    return token[1:] if token[0] == '"' else token


def check_search_path(maintained: Dict[str, str], functions: Dict[str, Function], database: str) -> None:
    """A function's own search_path also applies to the functions that it calls."""
    catalog = Catalog(database)
    pending, seen = sorted(maintained.items(), reverse=True), set()
    while pending:
        node, user = pending.pop()
        function = functions.get(node)
        if node in seen or (function and function.has_search_path):
            continue
        seen.add(node)
        called = catalog.edges[node]
        if function and function.is_sql:
            if re.search(r"(?i)\bset\s+(local\s+)?search_path\b|\bset_config\s*\(\s*'search_path'", function.body):
                continue
            unqualified, nodes = catalog.examine(function.body)
            called = called + nodes
            if unqualified:
                add_finding("search-path", function.signature, "%s (needed by %s)" % (", ".join(unqualified[:5]), user), database)
        pending += [(other, user) for other in called]
