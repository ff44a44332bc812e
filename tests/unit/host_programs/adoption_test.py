"""The blockers that the adoption scripts find on a host."""

import shutil
import subprocess

import pytest

from conftest import BIN, call, host_script

# A server under another tool's Patroni, whose cluster is healthy.
SETUP = """
as_postgres() { "$@"; }
old_patronictl() { printf 'Member\\nalpha\\n'; }
programs=$2 port=5432 manager=patroni.service manager_file=/dev/null
obstacles "$1"
"""


def blockers(member, data):
    script = host_script("plan/recipes/adoption/old_patroni.sh").replace("/var/run/postgresql", str(member.home))
    marker = "howdah-error adoption-blocked "
    return {line[len(marker):] for line in call("sh", "-c", script + SETUP, "test", data, BIN).splitlines() if line.startswith(marker)}


@pytest.mark.parametrize("name", ["repmgrd", "pg_autoctl", "pacemakerd", "vip-manager", "confd"])
def test_another_failover_manager_or_a_reader_of_the_old_dcs_is_a_blocker(member, tmp_path, name):
    def is_named():
        return any(blocker.startswith(name + " ") for blocker in blockers(member, member.data))

    assert not is_named()
    (tmp_path / name).symlink_to(shutil.which("sh"))
    with subprocess.Popen([tmp_path / name], stdin=subprocess.PIPE):
        assert is_named()


def test_a_data_directory_that_is_a_mount_point_is_a_blocker(member):
    def is_named(data):
        return any(blocker.startswith(f"{data} is a mount point") for blocker in blockers(member, data))

    assert is_named("/") and not is_named(member.data)


def test_keys_for_one_role_are_found_in_both_configurations_of_patroni(tmp_path):
    (tmp_path / "patroni.yml").write_text("postgresql:\n  pg_hba_replica: [local all all peer]\n  # pg_ident_replica: []\n  pg_hba: []\n")
    (tmp_path / "patroni.dynamic.json").write_text('{"postgresql": {"parameters": {"log_line_prefix": "#"}, "parameters_primary": {}, "pg_hba_replica": []}}')
    script = host_script("plan/recipes/adoption/old_patroni.sh") + 'as_postgres() { "$@"; }; manager_file=$1/patroni.yml; role_specific_keys "$1"'
    assert subprocess.check_output(["sh", "-c", script, "test", tmp_path], text=True).split() == ["parameters_primary", "pg_hba_replica"]
