"""Text for SQL, and from PostgreSQL's programs."""

import re


def sql_name(*parts: str) -> str:
    """A quoted identifier. As a pattern of pg_dump, it matches only that name."""
    return ".".join('"%s"' % part.replace('"', '""') for part in parts)


def sql_string(text: str) -> str:
    return "E'%s'" % text.replace("\\", "\\\\").replace("'", "''")


def tool_error(stderr: str) -> str:
    """The server's message, or else the tool's first line."""
    found = re.search(r"(?:ERROR|FATAL):\s+(.*)", stderr)
    return found.group(1) if found else stderr.strip().split("\n")[0]


def conninfo_word(key: str, value: str) -> str:
    return " %s='%s'" % (key, value.replace("\\", "\\\\").replace("'", "\\'"))
