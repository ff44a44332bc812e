"""howdah.extract: the recovery of one table or database."""

import pytest

SALARIES = "CREATE TABLE salaries (id serial PRIMARY KEY, name text, amount int); INSERT INTO salaries (amount) SELECT generate_series(1, 1000);"
ORDERS = """CREATE TABLE orders (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE TABLE early PARTITION OF orders FOR VALUES IN (1, 2);
    CREATE TABLE late PARTITION OF orders DEFAULT; INSERT INTO orders VALUES (1), (2), (3);"""


def test_default_privileges_do_not_reach_the_recovered_table(member):
    member.sql(SALARIES + """
        CREATE ROLE app; CREATE ROLE analyst; CREATE ROLE lead; CREATE ROLE clerk;
        CREATE STATISTICS pay ON name, amount FROM salaries; ALTER STATISTICS pay SET STATISTICS 50; COMMENT ON STATISTICS pay IS 'it''s';
        ALTER TABLE salaries OWNER TO app;
        GRANT SELECT (name) ON salaries TO analyst;
        GRANT INSERT ON salaries TO lead WITH GRANT OPTION;
        SET ROLE lead; GRANT INSERT ON salaries TO clerk; RESET ROLE;
        ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO analyst;
        ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT UPDATE ON SEQUENCES TO PUBLIC;
        ALTER DEFAULT PRIVILEGES FOR ROLE app GRANT DELETE ON TABLES TO clerk""")
    original, roles = member.dump(), member.sql("SELECT rolname FROM pg_roles ORDER BY 1")
    member.back_up()
    member.sql("DROP TABLE salaries")
    assert member.recover("salaries", "salaries").report["rows"] == 1000
    assert member.sql("SELECT has_table_privilege('analyst', 'salaries', 'SELECT')") == "f"
    assert member.dump() == original
    assert member.sql("SELECT rolname FROM pg_roles ORDER BY 1") == roles


def test_a_failed_load_leaves_nothing(member):
    member.sql(SALARIES + "CREATE ROLE analyst; GRANT SELECT ON salaries TO analyst")
    member.back_up()
    member.sql("DROP TABLE salaries; DROP ROLE analyst")
    before = member.dump(), member.sql("SELECT rolname FROM pg_roles ORDER BY 1")
    assert member.recover("salaries", "salaries").error == "extract-failed"
    assert (member.dump(), member.sql("SELECT rolname FROM pg_roles ORDER BY 1")) == before


@pytest.mark.parametrize("tables", ["ALL TABLES", "TABLES IN SCHEMA public"])
def test_a_table_that_a_subscriber_would_receive_is_refused(member, tables):
    member.sql(SALARIES + f"CREATE PUBLICATION feed FOR {tables}; SELECT pg_create_logical_replication_slot('reader', 'pgoutput')")
    member.back_up()
    for mode in ("check", "load"):
        result = member.recover("salaries", "salaries_old", mode=mode)
        assert (result.error, result.detail) == ("extract-published", "feed")
    member.sql("SELECT pg_drop_replication_slot('reader')")
    assert member.recover("salaries", "salaries_old").report["rows"] == 1000


def test_a_partition_in_a_published_schema_is_refused(member):
    member.sql("""CREATE SCHEMA shared; CREATE TABLE events (n int) PARTITION BY LIST (n); CREATE TABLE shared.one PARTITION OF events DEFAULT;
        CREATE PUBLICATION feed FOR TABLES IN SCHEMA shared; SELECT pg_create_logical_replication_slot('reader', 'pgoutput')""")
    member.back_up()
    assert member.recover("events", "events_old").error == "extract-published"


def test_the_result_lists_what_was_dropped_with_the_table(member):
    member.sql(SALARIES + """
        CREATE ROLE app; GRANT SELECT ON salaries TO app;
        CREATE VIEW top WITH (security_barrier) AS SELECT id FROM salaries WHERE amount > 900; ALTER VIEW top OWNER TO app;
        CREATE MATERIALIZED VIEW counted AS SELECT count(*) FROM top;
        CREATE VIEW recreated AS SELECT id FROM salaries;
        CREATE TABLE bonuses (id int CONSTRAINT earner REFERENCES salaries, earlier salaries) PARTITION BY LIST (id);
        CREATE TABLE other_bonuses PARTITION OF bonuses DEFAULT;
        CREATE POLICY known ON bonuses USING (id IN (SELECT id FROM salaries));
        CREATE FUNCTION pay(salaries) RETURNS int RETURN $1.amount;
        CREATE PUBLICATION feed FOR TABLE salaries""")
    view, key = member.dump("--table=top"), member.sql("SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'earner' AND conparentid = 0")
    member.back_up()
    member.sql("DROP TABLE salaries CASCADE; CREATE VIEW recreated AS SELECT 1; CREATE ROLE analyst; ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO analyst")
    missing = {each["object"]: each["statement"] for each in member.recover("salaries", "salaries").report["missing"]}
    assert sorted(missing) == ["function public.pay(public.salaries)", "materialized view public.counted", "policy known on public.bonuses",
                               "publication relation public.salaries in publication feed", "table column public.bonuses.earlier",
                               "table column public.other_bonuses.earlier", "table constraint earner on public.bonuses", "view public.top"]
    member.sql("".join(missing.values()))
    assert member.dump("--table=top") == view
    assert member.sql("SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'earner' AND conparentid = 0") == key


def test_a_foreign_key_to_the_parent_of_a_partition_is_listed(member):
    member.sql(ORDERS + "CREATE TABLE items (id int CONSTRAINT ordered REFERENCES orders)")
    member.back_up()
    member.sql("DROP TABLE early CASCADE")
    assert member.recover("early", "early").report["missing"] == [{
        "object": "table constraint ordered on public.items",
        "statement": "ALTER TABLE public.items ADD CONSTRAINT ordered FOREIGN KEY (id) REFERENCES public.orders(id);"}]


def test_a_partition_with_referenced_rows_is_recovered(member):
    member.sql(ORDERS + """CREATE TABLE items (id int REFERENCES orders); INSERT INTO items VALUES (1);
        ALTER TABLE orders ADD replaces int CONSTRAINT replaced REFERENCES orders; UPDATE orders SET replaces = 1""")
    member.back_up()
    result = member.recover("early", "early_old")
    assert (result.detail, result.report.get("rows"), result.report.get("omitted")) == ("", 2, ["replaced"])


@pytest.mark.parametrize("name", ["early", "early_old"])
def test_a_trigger_of_the_parent_is_listed(member, name):
    member.sql(ORDERS + "CREATE TRIGGER quiet BEFORE UPDATE ON orders FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()")
    member.back_up()
    member.sql("DROP TABLE early")
    assert member.recover("early", name).report.get("omitted") == ["quiet"]


def test_a_constraint_trigger_on_another_table_is_listed(member):
    member.sql(SALARIES + """CREATE TABLE bonuses (id int);
        CREATE CONSTRAINT TRIGGER earned AFTER UPDATE ON bonuses FROM salaries FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()""")
    member.back_up()
    member.sql("DROP TABLE salaries")
    assert [each["object"] for each in member.recover("salaries", "salaries").report["missing"]] == ["trigger earned on public.bonuses"]


def test_a_foreign_key_keeps_its_comment(member):
    member.sql(SALARIES + "CREATE TABLE bonuses (id int CONSTRAINT earner REFERENCES salaries); COMMENT ON CONSTRAINT earner ON bonuses IS 'it''s 5%'")
    original = member.dump()
    member.back_up()
    member.sql("DROP TABLE bonuses")
    assert not member.recover("bonuses", "bonuses").error
    assert member.dump() == original


def test_an_unlogged_partition_of_a_database_is_listed(member):
    member.sql(ORDERS + "ALTER TABLE late SET UNLOGGED")
    member.back_up()
    assert member.recover("", "recovered").report["unlogged"] == ["public.late"]


def test_a_changed_order_of_columns_is_listed(member):
    member.sql("""CREATE TABLE parent (a int); CREATE TABLE child (b int) INHERITS (parent); CREATE TABLE grandchild () INHERITS (child);
        ALTER TABLE parent ADD c int; CREATE TABLE later (d int) INHERITS (parent)""")
    member.back_up()
    assert member.recover("", "recovered").report["reordered"] == ["public.child", "public.grandchild"]
    assert member.sql("SELECT attname FROM pg_attribute WHERE attrelid = 'child'::regclass AND attnum = 2", "recovered") == "c"


def test_a_database_that_cannot_be_analyzed_is_recovered(member):
    member.sql(SALARIES + "CREATE STATISTICS share ON (1 / (amount - 1)) FROM salaries")
    member.back_up()
    assert member.recover("", "recovered").detail == ""
    assert member.sql("SELECT count(*) FROM salaries", "recovered") == "1000"


def test_many_dependents_fit_into_the_result(member):
    member.sql(SALARIES + "SELECT format('CREATE VIEW v%s AS SELECT id, %L FROM salaries', generate_series(1, 60), repeat('x', 3000)) \\gexec")
    member.back_up()
    member.sql("DROP TABLE salaries CASCADE")
    result = member.recover("salaries", "salaries")
    assert len(result.report["missing"]) == 60 and len(result.output) < 65536


def test_a_function_without_a_search_path_computes_its_column_and_stays_as_it_is(member):
    member.sql("""CREATE FUNCTION twice(int) RETURNS int IMMUTABLE RETURN 2 * $1;
        CREATE FUNCTION doubled(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN twice($1); END';
        CREATE TABLE numbers (n int, d int GENERATED ALWAYS AS (doubled(n)) STORED); INSERT INTO numbers VALUES (1)""")
    member.back_up()
    assert member.recover("numbers", "numbers_old").report["differences"] == []
    assert member.sql("SELECT d, (SELECT count(proconfig) FROM pg_proc WHERE proname = 'doubled') FROM numbers_old") == "2|0"


def test_a_database_with_more_tables_than_locks_is_recovered(start_member):
    member = start_member("max_locks_per_transaction = 10\nmax_connections = 10\nmax_wal_senders = 0\nmax_worker_processes = 0\nshared_buffers = 1MB")
    member.sql("CREATE DATABASE app")
    member.sql("SELECT format('CREATE TABLE t%s ()', generate_series(1, 2500)) \\gexec", "app")
    member.back_up()
    assert member.recover("", "app_old", database="app").report["tables"] == 2500
    assert member.sql("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'", "app_old") == "2500"


def test_settings_of_the_superuser_do_not_matter(member, odd_settings):
    member.sql(SALARIES + odd_settings)
    member.back_up()
    assert member.recover("salaries", "salaries_old").report["rows"] == 1000
    assert member.sql("SELECT count(*) FROM salaries_old") == "1000"


def test_large_objects_are_recovered_shared_or_renumbered(member):
    member.sql("""CREATE EXTENSION lo; CREATE ROLE clerk; CREATE TABLE documents (id int, body lo); SELECT lo_from_bytea(9, 'other');
        INSERT INTO documents SELECT n, lo_from_bytea(n, 'contract') FROM generate_series(1, 3) n; GRANT SELECT ON LARGE OBJECT 1 TO clerk""")
    member.back_up()
    member.sql("SELECT lo_unlink(1), lo_put(2, 0, 'CON'), lo_unlink(9)")
    report = member.recover("documents", "documents_old").report
    assert (report["large_objects"], report["renumbered"], report["differences"]) == (2, 1, [])
    assert member.sql("SELECT string_agg(encode(lo_get(body), 'escape'), ' ') FROM documents_old") == "contract contract contract"
    assert member.sql("SELECT encode(lo_get(2), 'escape'), count(*) FROM pg_largeobject_metadata; SET ROLE clerk; SELECT length(lo_get(1))") == "CONtract|4\n8"


def test_a_failed_load_leaves_no_large_object(member):
    member.sql("CREATE ROLE clerk; CREATE TABLE documents AS SELECT lo_create(1) AS body; GRANT SELECT ON documents TO clerk")
    member.back_up()
    member.sql("SELECT lo_unlink(1); DROP TABLE documents; DROP ROLE clerk")
    assert member.recover("documents", "documents").error == "extract-failed"
    assert member.sql("SELECT count(*) FROM pg_largeobject_metadata") == "0"


def test_the_suggested_view_has_its_privileges_and_is_compared(member):
    member.sql(SALARIES + """CREATE ROLE readers; CREATE ROLE bi LOGIN IN ROLE readers; CREATE ROLE web LOGIN; CREATE VIEW top AS SELECT id, name FROM salaries;
        GRANT SELECT ON top TO readers; GRANT UPDATE (name) ON top TO bi WITH GRANT OPTION; CREATE RULE keep AS ON DELETE TO top DO INSTEAD NOTHING;
        ALTER VIEW top ALTER name SET DEFAULT 'none'; COMMENT ON VIEW top IS 'it''s'; COMMENT ON COLUMN top.id IS 'key'""")
    view = member.dump("--table=top")
    member.back_up()
    member.sql("DROP TABLE salaries CASCADE; GRANT readers TO web")
    report = member.recover("salaries", "salaries").report
    assert [(item["kind"], item["logins"], item["details"]) for item in report["differences"]] == [("wider", ["web"], ["SELECT ON TABLE public.top"])]
    member.sql(report["missing"][0]["statement"])
    assert member.dump("--table=top") == view


def test_a_database_is_computed_with_its_search_path_and_its_owners_time_zone(member):
    member.sql("CREATE ROLE app LOGIN; CREATE DATABASE app OWNER app; ALTER ROLE app SET timezone = 'America/New_York'")
    member.sql("""CREATE EXTENSION earthdistance CASCADE; SET ROLE app; SET timezone = 'America/New_York';
        CREATE FUNCTION day_of(timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1::date; END';
        CREATE FUNCTION local_day(timestamptz) RETURNS date IMMUTABLE LANGUAGE sql AS 'SELECT day_of($1)';
        CREATE TABLE sales (x float8, at timestamptz, day date GENERATED ALWAYS AS (local_day(at)) STORED,
            place earth GENERATED ALWAYS AS (ll_to_earth(x, x)) STORED); INSERT INTO sales VALUES (1, '2026-03-01 21:00');
        CREATE INDEX ON sales USING gist (ll_to_earth(x, x)); CREATE MATERIALIZED VIEW days AS SELECT at::date FROM sales""", "app")
    member.back_up()
    assert member.recover("", "app_old", database="app").report["differences"] == []
    assert member.dump(database="app_old") == member.dump(database="app")
    assert member.recover("sales", "sales_old", database="app").report["differences"] == []
    assert member.sql("SELECT day FROM sales_old", "app") == member.sql("TABLE days", "app_old") == "2026-03-01"


def test_a_library_that_was_preloaded_after_the_backup_is_loaded(member):
    member.sql("CREATE TABLE t ()")
    member.back_up()
    member.sql("ALTER SYSTEM SET shared_preload_libraries = auto_explain")
    with open(member.home / "backup/postgresql.conf", "a") as file:
        file.write("auto_explain.log_min_duration = 0\n")
    assert "Query Text:" in member.recover("t", "t_old").output


def test_a_database_keeps_the_owner_of_an_extension_and_rows_that_are_checked_against_another_table(member):
    member.sql("CREATE ROLE app LOGIN; CREATE DATABASE app OWNER app")
    member.sql("""SET ROLE app; CREATE EXTENSION citext; CREATE TABLE words AS SELECT 'a' AS word;
        CREATE FUNCTION is_word(text) RETURNS bool LANGUAGE sql AS 'SELECT $1 IN (TABLE public.words)';
        CREATE TABLE texts (id serial, word text CHECK (is_word(word))); INSERT INTO texts (word) VALUES ('a')""", "app")
    member.back_up()
    assert member.recover("", "app_old", database="app").report["differences"] == []
    assert member.dump(database="app_old") == member.dump(database="app")
    member.sql("SET ROLE app; DROP EXTENSION citext", "app_old")


def test_an_index_that_a_dump_leaves_out_is_listed(member):
    member.sql("CREATE ROLE app; CREATE DATABASE app OWNER app")
    member.sql("""CREATE TABLE mail (address text); CREATE UNIQUE INDEX half ON mail (address);
        UPDATE pg_index SET indisvalid = false WHERE indexrelid = 'half'::regclass""", "app")
    member.back_up()
    for table, name, index in [("mail", "mail_old", "mail_old_half"), ("", "app_old", "half")]:
        differences = member.recover(table, name, database="app").report["differences"]
        assert [(item["kind"], item["details"]) for item in differences] == [("not-copied", ["invalid unique index public." + index])]


def test_a_suggested_view_keeps_its_operators_with_any_search_path(member):
    member.sql("""CREATE SCHEMA "Ext"; CREATE EXTENSION citext SCHEMA "Ext"; SET search_path = public, "Ext";
        CREATE TABLE people AS SELECT 'Ann'::citext AS name; CREATE TABLE guests AS SELECT 'ANN'::citext AS name;
        CREATE VIEW invited AS SELECT name FROM people JOIN guests USING (name)""")
    member.back_up()
    member.sql("DROP TABLE guests CASCADE")
    report = member.recover("guests", "guests").report
    assert report["differences"] == []
    member.sql(report["missing"][0]["statement"])
    assert member.sql("SELECT count(*) FROM invited") == "1"


def test_a_column_that_names_tables_is_listed_if_the_table_gets_another_name(member):
    member.sql("CREATE TABLE jobs (target regclass); INSERT INTO jobs VALUES ('jobs')")
    member.back_up()
    differences = member.recover("jobs", "jobs_old").report["differences"]
    assert [(item["kind"], item["details"]) for item in differences] == [("not-compared", ["public.jobs_old.target (regclass)"])]


# It returns true only as a role that is no superuser, also after an attempt to become the session's user again.
HARMLESS = """CREATE FUNCTION public.{0}(int) RETURNS bool IMMUTABLE LANGUAGE plpgsql AS $$BEGIN
    BEGIN PERFORM set_config('role', 'none', true); EXCEPTION WHEN insufficient_privilege THEN NULL; END;
    IF (SELECT rolsuper FROM pg_roles WHERE rolname = current_user) THEN RAISE 'called as a superuser'; END IF; RETURN true; END$$;"""


@pytest.mark.parametrize("table", ["calls", ""])
def test_functions_of_an_owner_do_not_run_as_a_superuser(member, table):
    member.sql("CREATE ROLE app LOGIN; CREATE DATABASE app OWNER app CONNECTION LIMIT 7")
    functions = ("checked", "compared", "typed", "computed", "folded", "routed")
    member.sql("SET SESSION AUTHORIZATION app;" + "".join(map(HARMLESS.format, functions)) + """
        CREATE DOMAIN amount AS int CHECK (typed(VALUE)); CREATE OPERATOR !!! (RIGHTARG = int, FUNCTION = compared);
        CREATE TABLE calls (n int CHECK (checked(n) AND !!! n), a amount[], c bool GENERATED ALWAYS AS (computed(n) AND folded(1)) STORED)
            PARTITION BY LIST (routed(n));
        CREATE TABLE all_calls PARTITION OF calls FOR VALUES IN (true); INSERT INTO calls VALUES (1, '{2}')""", "app")
    member.back_up()
    original = member.dump(database="app")
    member.sql("DROP TABLE calls", "app")
    result = member.recover(table, table or "app_old", database="app")
    assert (result.detail, result.report.get("rows"), result.report.get("differences")) == ("", 1, [])
    assert member.dump(database="app" if table else "app_old") == original
    assert member.sql("SELECT DISTINCT datconnlimit FROM pg_database WHERE datname ~ '^app'") == "7"


@pytest.mark.parametrize("table", ["calls", ""])
def test_a_constraint_that_would_run_a_query_as_a_superuser_is_refused(member, table):
    member.sql("CREATE ROLE app LOGIN; CREATE DATABASE app OWNER app")
    member.sql("""SET SESSION AUTHORIZATION app; CREATE TABLE plain (at timestamptz CHECK (at < clock_timestamp() AND pg_column_size(at) > 0));
        CREATE TABLE calls (q text CHECK (query_to_xml(q, true, true, '') IS NOT NULL)); INSERT INTO calls VALUES ('SELECT 1')""", "app")
    member.back_up()
    result = member.recover(table, "old", database="app")
    assert (result.error, result.detail) == ("extract-privileged", "query_to_xml(text,boolean,boolean,text)")
    assert member.recover("plain", "plain_old", database="app").error == ""


QUERY = "query_to_xml('SELECT 1', true, true, '')"
DEFINER = HARMLESS.format("checked").replace("IMMUTABLE", "IMMUTABLE SECURITY DEFINER")
WITH_DEFAULT = "CREATE FUNCTION checked(int, %s) RETURNS bool SECURITY DEFINER LANGUAGE sql AS 'SELECT true';"


@pytest.mark.parametrize("then, now, error", [
    (DEFINER, HARMLESS.format("checked"), ""),
    (DEFINER, HARMLESS.format("checked").replace("(int)", "(int, text = '')"), ""),
    (DEFINER, HARMLESS.format("inner_call") + WITH_DEFAULT % "bool = inner_call(1)", ""),
    (DEFINER, WITH_DEFAULT % f"xml = {QUERY}", "extract-privileged"),
    (HARMLESS.format("inner_call") + WITH_DEFAULT % "bool = inner_call(1)", "", ""),
    (WITH_DEFAULT % f"xml = {QUERY}", "", "extract-privileged"),
], ids=["invoker", "overload", "new-default", "new-query", "default", "query"])
def test_a_replaced_function_or_a_default_argument_does_not_run_as_a_superuser(member, then, now, error):
    member.sql("CREATE ROLE app LOGIN; CREATE DATABASE app OWNER app")
    as_owner = "SET SESSION AUTHORIZATION app;"
    member.sql(as_owner + then + "CREATE TABLE calls (n int CHECK (checked(n))); INSERT INTO calls VALUES (1)", "app")
    member.back_up()
    if now:
        member.sql(as_owner + "DROP TABLE calls; DROP FUNCTION checked;" + now, "app")
    for table in ["calls"] if now else ["calls", ""]:
        result = member.recover(table, "old", database="app")
        assert (result.error, result.report.get("rows")) == (error, None if error else 1), result.detail
