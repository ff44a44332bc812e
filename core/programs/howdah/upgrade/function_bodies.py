"""Reads the functions of a database, and splits SQL and PL/pgSQL bodies into tokens."""

import re
import string
from typing import List, NamedTuple


class Function(NamedTuple):
    signature: str
    body: str  # empty if the server stores it parsed (BEGIN ATOMIC)
    is_sql: bool  # or PL/pgSQL
    returns_cursor: bool
    has_search_path: bool


def outside_extensions(catalog: str, oid: str) -> str:
    """An SQL condition."""
    return "NOT EXISTS (SELECT FROM pg_depend AS part WHERE part.classid = '%s'::regclass AND part.objid = %s AND part.deptype = 'e')" % (catalog, oid)


FUNCTIONS_SQL = """
    SELECT concat_ws(' ', 'function', pg_proc.oid, CASE WHEN lanname IN ('sql', 'plpgsql') THEN 'sql' END,
                     CASE WHEN 'refcursor'::regtype::oid = ANY (proallargtypes || prorettype) THEN 'cursor' END,
                     (SELECT 'path' FROM unnest(proconfig) AS setting WHERE starts_with(setting, 'search_path='))), pg_proc.oid::regprocedure, prosrc
    FROM pg_proc JOIN pg_language ON pg_language.oid = prolang JOIN pg_namespace ON pg_namespace.oid = pronamespace
    WHERE pg_proc.oid >= 16384 AND lanname NOT IN ('c', 'internal') AND NOT starts_with(nspname, 'pg_temp_') AND %s
    ORDER BY pg_proc.oid""" % outside_extensions("pg_proc", "pg_proc.oid")

LETTER = r"(?:[A-Za-z_]|[^\x00-\x7f])"
COMMENT = r"(?P<comment>--[^\n]*|/\*(?:/\*.*?\*/|.)*?(?:\*/|\Z))"
QUOTED = r"""\b[eE]'(?:[^'\\]|\\.|'')*'|'[^']*(?:''[^']*)*'|"[^"]*(?:""[^"]*)*"|(?P<tag>\$(?:%s\w*)?\$).*?(?P=tag)""" % LETTER
NUMBER = r"\$?[0-9]+(?:\.(?!\.)[0-9]*)?(?:[eE][-+][0-9])?\w*"
OPERATOR = r"(?:(?!--|/\*)[-+*/<>=~!@#%^&|`?])+"
COMMENT_OR_QUOTED = re.compile(COMMENT + "|" + QUOTED, re.DOTALL)
TOKEN = re.compile("|".join([COMMENT, QUOTED, NUMBER, "{0}(?:{0}|[0-9$])*".format(LETTER), OPERATOR, r"::|\S"]), re.DOTALL)
LOWER_CASE = str.maketrans(string.ascii_uppercase, string.ascii_lowercase)


def without_comments(body: str) -> str:
    return COMMENT_OR_QUOTED.sub(lambda match: " " if match.group("comment") else match.group(), body)


def tokens_of(body: str) -> List[str]:
    """A quoted identifier or a string constant keeps only its opening quote. Other tokens are folded to lower case."""
    tokens = []
    for match in TOKEN.finditer(body):
        token = match.group()
        if match.group("comment"):
            continue
        if token[0] in "'\"":
            tokens.append(token[0] + token[1:-1].replace(token[0] * 2, token[0]))
        else:
            tokens.append("'" if match.group("tag") or token.endswith("'") else token.translate(LOWER_CASE))
    return tokens
