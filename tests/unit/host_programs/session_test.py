"""The maintenance session of the shell scripts and of the Python programs, and psql_each.sh."""

import json
import subprocess

import pytest

from conftest import CORE, VERSION, call, host_script
from howdah.server.settings import session_options

SETTINGS = "SELECT current_user, string_agg(name || '=' || setting, ' ' ORDER BY name) FROM pg_settings WHERE source = 'client' AND name <> 'search_path'"


def shell(member, script, *arguments):
    library = host_script("tools/scripts/psql_each.sh")
    return call("sh", "-euc", library + f"psql=psql; psql_session {member.home} 5432; " + script, "test", *arguments)


def test_both_override_the_same_settings(member, odd_settings):
    member.sql(odd_settings + "ALTER DATABASE postgres SET idle_session_timeout = 1")
    settings = shell(member, 'run_psql -c "$1"', SETTINGS)
    assert settings.startswith("postgres|") and " idle_session_timeout=0 " in settings
    assert settings == call("psql", "-XAt", "-h", member.home, "-c", SETTINGS, PGOPTIONS=session_options(VERSION))


@pytest.mark.parametrize("version, timeouts", [("9.6", []), ("14", ["idle_session"]), ("17", ["idle_session", "transaction"])])
def test_only_parameters_that_the_server_has_are_set(tmp_path, version, timeouts):
    (tmp_path / ".s.PGSQL.1.lock").write_text(f"1\n{tmp_path}\n")
    (tmp_path / "PG_VERSION").write_text(version + "\n")
    script = (CORE / "tools/scripts/maintenance_session.sh").read_text() + f'maintenance_session {tmp_path} 1; echo "$PGOPTIONS"'
    options = subprocess.check_output(["sh", "-euc", script], text=True)
    assert [name for name in ("idle_session", "transaction") if f"-c {name}_timeout=0" in options] == timeouts


def test_each_database_is_read_whatever_its_name_and_despite_another(member):
    name = "a \"b\" 'c' \\d=e"
    member.call("createdb", "--strategy=file_copy", "--", name)
    script = 'run_psql_in_each "$1" "SELECT current_database();"'
    assert shell(member, script, f"{name}\npostgres") == f"{name}\npostgres\ncomplete\n"
    assert shell(member, script, f"missing\n{name}") == f"{name}\nincomplete\n"


def test_status_checks_call_no_function_that_shadows_a_built_in_one(member):
    def run(script, *arguments):  # the temporary server may run under another account than postgres
        return call("sh", "-c", script.replace("PGREQUIREPEER=postgres", ""), "test", *arguments).splitlines()

    member.sql("CREATE ROLE app; CREATE DATABASE shop OWNER app")
    member.sql("""SET ROLE app; CREATE SEQUENCE tickets MAXVALUE 11; SELECT setval('tickets', 9);
        CREATE FUNCTION public.current_database() RETURNS name LANGUAGE sql AS $$SELECT 'shadowed'::name$$;
        CREATE FUNCTION public.round(numeric, int) RETURNS numeric LANGUAGE sql AS 'SELECT -1';
        CREATE FUNCTION public.format(text, oid[]) RETURNS text LANGUAGE sql AS $$SELECT 'SELECT 0'$$;
        ALTER DATABASE shop SET search_path = public, pg_catalog""", "shop")
    assert member.sql("SELECT current_database()", "shop") == "shadowed"

    facts = run(host_script("facts/live/query_databases.sh"), "psql", member.home, 5432, "SELECT 1", "datname = 'shop'", "SELECT current_database();", 60)
    assert facts == ["1", "shop", "complete"]
    health = run(host_script("facts/live/health.sh") + 'as_postgres() { "$@"; }; psql=psql postgres_port=5432 patience=60; health_check "$@"',
                 member.home, host_script("facts/live/check_databases.sh"))
    sequence = json.loads(health[1])
    assert (sequence["database"], sequence["used"], health[2:]) == ("shop", 0.8, ["complete"])
