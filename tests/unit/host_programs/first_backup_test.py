"""The configuration that Patroni leaves in the first backup of a cluster."""

from before_drop_test import back_up
from conftest import call


def test_a_backup_with_the_invalid_value_of_strict_quorum_commit_can_start(member):
    member.create_repository()
    with open(member.data / "postgresql.conf", "a") as file:
        file.write("synchronous_standby_names = 'ANY None (*)'\n")
    back_up(member)
    member.call("pgbackrest", "--stanza=test", "check")
    result = member.run("restore.main", ".restored", mode="restore", stanza="test", repository=1, timeline=1, target=0, incomplete_file="",
                        target_kind="latest", target_value="")
    assert not result.error, result.output
    copy = member.data.with_name(member.data.name + ".restored")
    (copy / "postgresql.auto.conf").write_text("")  # its isolation hides the value until the copy is swapped in
    assert call("postgres", "-D", copy, "-C", "synchronous_standby_names").strip() == ""
