"""What logical replication leaves out: tables without a replica identity, unlogged tables, the user's rows in tables of extensions,
sequences, large objects and materialized views."""

import concurrent.futures
import subprocess
from typing import Dict

from howdah.compare.data import relations_of
from howdah.migrate.compare import Found
from howdah.migrate.dump import dump, entries_of, new_archive, run_tool, selection
from howdah.migrate.order import REQUEST, copy_name
from howdah.migrate.origin import Origin
from howdah.migrate.ownership import change_owner
from howdah.migrate.replication import published_tables
from howdah.migrate.restore import is_entry, refresh
from howdah.migrate.servers import SOURCE, TARGET
from howdah.server.connection import PSQL, Database, Row
from howdah.server.loading import computing_settings, copy_sequences, set_sql
from howdah.server.sql import sql_name, sql_string


def copy_table(database: str, table: Row, own: Row, encoding: str, settings: Dict[str, str]) -> None:
    """`own` describes the table in the copy. A newer extension may have rows of its own that were the user's before."""
    columns, name = ", ".join(sql_name(column["name"]) for column in table["columns"]), table["name"]
    into, before, after = name, ("DELETE FROM ONLY " if own["referenced"] else "TRUNCATE ONLY ") + name, ""
    if own["condition"] is not None:
        into = "pg_temp.incoming"
        before = "DELETE FROM %s %s; CREATE TEMPORARY TABLE incoming AS SELECT %s FROM %s LIMIT 0" % (name, own["condition"], columns, name)
        after = "INSERT INTO %s (%s) SELECT * FROM %s ON CONFLICT DO NOTHING" % (name, columns, into)
    rows = "%s (%s)" % (name, columns) if columns and not table["condition"] else "(SELECT %s FROM ONLY %s %s)" % (columns, name, table["condition"] or "")
    form = " (ENCODING %s)" % sql_string(encoding)
    reading = SOURCE.start("psql", database, PSQL + ["-c", "COPY %s TO STDOUT%s" % (rows, form)],
                           stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    writing = TARGET.start("psql", copy_name(database), PSQL + ["--single-transaction", "-c", set_sql(settings) + before, "-c", "COPY %s %s FROM STDIN%s" % (
        into, "(%s)" % columns if columns else "", form), "-c", after], stdin=reading.stdout, stderr=subprocess.PIPE)
    if reading.stdout:
        reading.stdout.close()  # the reader ends when the writer does
        reading.stdout = None
    for server, process, errors in [(TARGET, writing, writing.communicate()[1]), (SOURCE, reading, reading.communicate()[1])]:
        if process.returncode != 0:
            raise server.failure(errors.decode("utf-8", "replace"), "%s, table %s" % (database, table["shown"]))


def copy_large_objects(database: str) -> None:
    """They are removed in batches, because each takes a lock."""
    copy = copy_name(database)
    TARGET.execute("SELECT 'SELECT ' || string_agg('lo_unlink(' || oid || ')', ', ') FROM (SELECT oid, row_number() OVER () / 500 AS batch "
                   "FROM pg_largeobject_metadata) AS numbered GROUP BY batch \\gexec", copy, None)
    if SOURCE.value("EXISTS (SELECT FROM pg_largeobject_metadata)", database):
        with new_archive() as archive:
            dump(database, archive, ["--exclude-schema=*", "--blobs", "--compress=0"])
            entries = [line for line in entries_of(archive) if is_entry(line, "BLOB|(ACL|COMMENT|SECURITY LABEL) - LARGE OBJECT")]
            run_tool(TARGET, "pg_restore", copy, ["--exit-on-error", selection(archive, entries), archive])


def copy_remainder(origin: Origin) -> Found:
    database, copy = origin.name, copy_name(origin.name)
    published, own = published_tables(database), {row["name"]: row for row in relations_of(Database(TARGET, copy))}
    # An extension may have lost a table; the comparison finds any other.
    tables = [row for row in relations_of(origin.database)
              if row["kind"] == "r" and row["dumped"] and row["name"] in own and (row["schema"], row["relname"]) not in published]
    encoding, settings = TARGET.value("getdatabaseencoding()", copy), computing_settings(origin.writing_settings())
    with concurrent.futures.ThreadPoolExecutor(REQUEST["jobs"]) as pool:
        for job in [pool.submit(copy_large_objects, database)] + [pool.submit(copy_table, database, table, own[table["name"]], encoding, settings) for table in tables]:
            job.result()
    change_owner(origin, copy)
    copy_sequences(origin.database, Database(TARGET, copy))
    return refresh(origin, copy)
