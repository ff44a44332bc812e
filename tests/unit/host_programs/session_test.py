"""The maintenance session of the shell scripts and of the Python programs, and psql_each.sh."""

import subprocess

import pytest

from conftest import CORE, VERSION, call
from howdah.server.settings import session_options

SETTINGS = "SELECT current_user, string_agg(name || '=' || setting, ' ' ORDER BY name) FROM pg_settings WHERE source = 'client' AND name <> 'search_path'"


def shell(member, script, *arguments):
    """As hostScript() includes the files."""
    library = "".join(line for name in ("maintenance_session", "psql", "psql_each") for line in open(CORE / f"tools/scripts/{name}.sh") if line[:2] != ". ")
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
