"""Users and their privileges on a real server."""

import json

import pytest

from conftest import CORE

READER = {"login": "on", "member:app_ro": "on", "access:app": "read-only"}
DATABASES = {"app": {"private": "app", "read-only": "app", "group:read-only": "app_ro"}}
SCRAM = "SCRAM-SHA-256$4096:%s$" + "A" * 43 + "=:" + "A" * 43 + "="


@pytest.fixture
def server(member, odd_settings):
    member.sql("CREATE ROLE app LOGIN; CREATE DATABASE app OWNER app;" + odd_settings)
    member.sql('CREATE EXTENSION pg_buffercache; SET ROLE app; CREATE SCHEMA "it\'s"; CREATE TABLE "it\'s"."Ä %s" (n serial)', "app")
    return member


def apply(server, roles, databases=DATABASES, **passwords):
    server.run("access.main", "", json.dumps({"roles": roles, "databases": databases}) + "\n" + json.dumps(passwords), mode="apply")


def findings(server):
    report = json.loads(server.run("access.main", "", mode="inspect", names=["app"]).output)
    return {found["kind"]: found["examples"] for found in report["findings"]}


def can(server, role, table, privilege="SELECT"):
    return server.sql(f"SELECT has_table_privilege('{role}', $${table}$$, '{privilege}')", "app") == "t"


def test_a_reader_gets_present_and_future_tables_but_not_those_of_extensions(server):
    server.sql("SET ROLE app; SELECT format('CREATE TABLE t%s ()', n) FROM generate_series(1, 450) AS n \\gexec", "app")
    apply(server, {"bi": READER})
    server.sql("SET ROLE app; CREATE SCHEMA later; CREATE TABLE later.t ()", "app")
    assert can(server, "bi", '"it\'s"."Ä %s"') and can(server, "bi", "t450") and can(server, "bi", "later.t")
    assert not can(server, "bi", "t1", "INSERT") and not can(server, "bi", "pg_buffercache")
    assert findings(server) == {}


def test_a_revoked_grant_is_reported_and_not_repeated(server):
    server.sql("SET ROLE app; CREATE TABLE salaries ()", "app")
    apply(server, {"bi": READER})
    server.sql("REVOKE SELECT ON salaries FROM app_ro", "app")
    apply(server, {}, {"app": {"private": "app"}})
    apply(server, {"bi": READER, "other": READER})
    assert findings(server) == {"missing-privileges": ["public.salaries"]}
    server.run("access.main", "", mode="repair", names=["app"])
    assert can(server, "other", "salaries")


def test_a_trial_names_the_setting_that_the_server_rejects_and_changes_nothing(server):
    roles = {"bi": dict(READER, **{"set:timezone": "Europe/Berln", "set:work_mem": "5MB", "set:search_path": "a, b"})}
    output = server.run("access.main", "", json.dumps({"roles": roles, "databases": DATABASES}), mode="try").output
    assert [line.split("\t")[:4] for line in output.splitlines()] == [["howdah-trial", "refused", "PostgreSQL", "bi: timezone = 'Europe/Berln'"]]
    assert server.sql("SELECT count(*) FROM pg_roles WHERE rolname IN ('bi', 'howdah_trial')") == "0"


def test_only_what_was_set_is_undone(server):
    server.sql("CREATE ROLE old LOGIN PASSWORD 'x' CONNECTION LIMIT 5 IN ROLE app; ALTER ROLE old SET search_path = \"$user\", a")
    before = server.sql("SELECT rolpassword FROM pg_authid WHERE rolname = 'old'")
    apply(server, {"old": {"adopt": "on", "limit": "9", "member:app": "on", "member:app_ro": "on", "role:app": "app", "access:app": "owner",
                           "set:search_path": "b, c", "set:work_mem": "5MB", "set:application_name": "it's \\ ä"}})
    assert findings(server) == {}
    server.sql("ALTER ROLE old SET work_mem = '7MB'")
    apply(server, {})
    assert server.sql("SELECT rolcanlogin, rolconnlimit, pg_has_role(oid, 'app', 'member'), pg_has_role(oid, 'app_ro', 'member'), rolpassword "
                      "FROM pg_authid WHERE rolname = 'old'") == "t|5|t|f|" + before
    assert server.sql("SELECT unnest(setconfig) FROM pg_db_role_setting WHERE setrole = 'old'::regrole ORDER BY 1") == 'search_path="$user", a\nwork_mem=7MB'


def test_a_removed_user_keeps_its_role_and_loses_its_login(server):
    apply(server, {"bi": READER}, bi=SCRAM % "b25l")
    apply(server, {})
    assert server.sql("SELECT rolcanlogin, rolpassword, has_database_privilege(oid, 'app', 'CONNECT') FROM pg_authid WHERE rolname = 'bi'") == "f||f"
    server.sql("ALTER ROLE bi LOGIN")
    apply(server, {"other": READER})
    assert findings(server) == {"role-changed": ["login"]}


def test_a_password_that_the_user_has_changed_stays(server):
    apply(server, {"bi": READER}, bi=SCRAM % "b25l")
    server.sql("ALTER ROLE bi PASSWORD '%s'" % (SCRAM % "dHdv"))
    apply(server, {"bi": READER}, bi=SCRAM % "b25l")
    assert server.sql("SELECT rolpassword FROM pg_authid WHERE rolname = 'bi'") == SCRAM % "dHdv"


def test_a_recreated_database_is_set_up_again_and_a_missing_one_is_left_for_later(server):
    owner = {"login": "on", "member:app": "on", "role:app": "app", "access:app": "owner"}
    apply(server, {"bi": READER, "flyway": owner})
    server.sql("DROP DATABASE app")
    apply(server, {"bi": READER, "flyway": owner})
    server.sql("CREATE DATABASE app OWNER app")
    apply(server, {"bi": READER, "flyway": owner})
    assert server.sql("SELECT has_database_privilege('public', 'app', 'CONNECT'), has_database_privilege('bi', 'app', 'CONNECT')") == "f|t"
    assert findings(server) == {}


@pytest.mark.parametrize("was_public", [True, False])
def test_a_database_is_opened_again_only_if_it_was_open(server, was_public):
    if not was_public:
        server.sql("REVOKE CONNECT ON DATABASE app FROM PUBLIC")
    apply(server, {})
    apply(server, {}, {"app": {}})
    assert server.sql("SELECT has_database_privilege('public', 'app', 'CONNECT')") == ("t" if was_public else "f")


def test_nobody_gets_privileges_through_a_role_that_was_prepared_for_it(server):
    server.sql("ALTER ROLE app SUPERUSER")
    apply(server, {"flyway": {"login": "on", "member:app": "on", "role:app": "app"}}, {"app": {}})
    assert server.sql("SELECT pg_has_role('flyway', 'app', 'member')") == "f"
    server.sql("CREATE ROLE app_ro; CREATE ROLE stranger IN ROLE app_ro")
    with pytest.raises(AssertionError, match="app_ro"):
        apply(server, {"bi": READER})
    assert not can(server, "stranger", '"it\'s"."Ä %s"')


def test_a_failed_change_changes_no_role(server):
    apply(server, {"bi": READER})
    with pytest.raises(AssertionError, match="log_checkpoints"):
        apply(server, {"bi": dict(READER, limit="3"), "web": {"login": "on", "set:log_checkpoints": "on"}})
    assert server.sql("SELECT rolname, rolcanlogin, rolconnlimit FROM pg_roles WHERE rolname IN ('bi', 'web') ORDER BY 1") == "bi|t|-1\nweb|f|-1"


def test_ways_around_read_only_access_are_reported(server):
    apply(server, {"bi": READER})
    server.sql("CREATE TABLE foreign_one (); GRANT INSERT ON foreign_one TO PUBLIC; GRANT pg_monitor TO bi;"
               "CREATE FUNCTION wipe() RETURNS int SECURITY DEFINER RETURN 1", "app")
    assert findings(server) == {"missing-privileges": ["public.foreign_one"], "other-owner": ["postgres"], "public-write": ["public.foreign_one"],
                                "security-definer": ["public.wipe()"], "other-membership": ["pg_monitor"],
                                "excess-access": ["app: INSERT ON TABLE public.foreign_one"]}


def test_the_record_of_release_5e7c190b_removes_what_it_has_granted(server):
    record = (CORE.parent / "tests/cases/promises/stored/5e7c190b/access-record.json").read_text()
    server.sql("""CREATE ROLE howdah_app_ro; CREATE ROLE bi LOGIN IN ROLE howdah_app_ro; ALTER ROLE bi SET statement_timeout = '30s';
        REVOKE ALL ON DATABASE app FROM PUBLIC; CREATE SCHEMA howdah_access""")
    record = record.replace("16388", server.sql("SELECT 'bi'::regrole::oid")).replace("16387", server.sql("SELECT oid FROM pg_database WHERE datname = 'app'"))
    server.sql(f"COMMENT ON SCHEMA howdah_access IS $${record}$$")
    apply(server, {}, {"app": {}})
    assert server.sql("""SELECT rolcanlogin, rolconfig, pg_has_role('bi', 'howdah_app_ro', 'MEMBER'), has_database_privilege('public', 'app', 'CONNECT')
        FROM pg_roles WHERE rolname = 'bi'""") == "f||f|t"


def test_direct_privileges_and_attributes_are_reported(server):
    server.sql("SET ROLE app; CREATE TABLE orders (id int)", "app")
    apply(server, {"bi": READER})
    server.sql("GRANT DELETE, UPDATE (id) ON orders TO bi", "app")
    server.sql("CREATE TABLE elsewhere (); GRANT SELECT ON elsewhere TO PUBLIC; ALTER ROLE bi BYPASSRLS")
    assert findings(server) == {"excess-access": ["app: UPDATE, DELETE ON TABLE public.orders", "postgres: SELECT ON TABLE public.elsewhere"],
                                "role-attributes": ["BYPASSRLS"]}
    server.sql("ALTER ROLE bi SUPERUSER NOBYPASSRLS")
    assert findings(server) == {"role-attributes": ["SUPERUSER"]}


def test_partitions_and_views_that_bypass_row_security_are_reported(server):
    apply(server, {"bi": READER})
    server.sql("""SET ROLE app; CREATE TABLE events (tenant text) PARTITION BY LIST (tenant); CREATE TABLE part PARTITION OF events DEFAULT;
        ALTER TABLE events ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON events USING (tenant = current_user);
        CREATE VIEW every AS TABLE events; CREATE VIEW own WITH (security_invoker) AS TABLE events; CREATE MATERIALIZED VIEW kept AS TABLE events""", "app")
    assert sorted(findings(server)["hidden-rows"]) == [f"app: public.{name} (public.events)" for name in ("every", "kept", "part")]


def test_each_login_of_a_rotation_inherits_what_was_set_by_hand(server):
    second = {"login": "on", "second-login": "bi", "member:bi": "on", "set:role": "bi"}
    properties = """SELECT rolconnlimit, rolvaliduntil, rolreplication, ARRAY(SELECT setdatabase || entry FROM pg_db_role_setting, unnest(setconfig) AS entry
        WHERE setrole = r.oid AND entry <> 'role=bi' ORDER BY 1) FROM pg_roles r WHERE rolname = '%s'"""
    apply(server, {"bi": READER})
    server.sql("ALTER ROLE bi CONNECTION LIMIT 3 VALID UNTIL '2099-01-01'; ALTER ROLE bi SET search_path = a, b; ALTER ROLE bi IN DATABASE app SET work_mem = '5MB'")
    apply(server, {"bi": READER, "bi_alt": second})
    assert server.sql(properties % "bi_alt") == server.sql(properties % "bi") and findings(server) == {}
    apply(server, {"bi": dict(READER, login="off"), "bi_alt": second})
    server.sql("ALTER ROLE bi_alt RESET search_path; ALTER ROLE bi_alt SET timezone = 'Asia/Tokyo'")
    assert findings(server) == {"unequal-logins": ["search_path", "timezone"]}
    apply(server, {"bi": READER, "bi_alt": second})
    assert "Tokyo" in server.sql(properties % "bi") == server.sql(properties % "bi_alt") and findings(server) == {}


def test_a_rotated_owner_is_not_reported_after_its_database_has_left_the_project(server):
    second = {"login": "on", "second-login": "app", "member:app": "on", "set:role": "app"}
    apply(server, {"app": {"login": "off", "owner": "on"}, "app_alt": second})
    apply(server, {"app": {"login": "off"}, "app_alt": second})
    server.sql("ALTER DATABASE app OWNER TO postgres")
    assert "role-changed" not in findings(server)


def test_an_owner_can_log_in_again_when_it_is_no_longer_a_user(server):
    second = {"login": "on", "second-login": "app", "member:app": "on", "set:role": "app"}
    apply(server, {"app": {"login": "off", "owner": "on"}, "app_alt": second})
    assert findings(server) == {} and server.sql("SELECT rolcanlogin, rolpassword FROM pg_authid WHERE rolname = 'app'") == "t|"
    for _ in range(2):
        apply(server, {})
        assert server.sql("SELECT rolname FROM pg_roles WHERE rolcanlogin AND rolname ~ '^app'") == "app"
