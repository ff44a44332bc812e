"""Whether the start after an upgrade or a rollback may promote this member."""

import pytest
from howdah.upgrade import start


@pytest.mark.parametrize(
    "role, leads",
    [("leader", True), ("promoted", True), ("replica", False)],  # Patroni 5 lists an unfinished promotion as promoted
)
def test_the_holder_of_the_leader_lock_counts_as_the_leader(monkeypatch, role, leads):
    members = [{"name": "pg1", "role": "replica"}, {"name": "pg2", "role": role}]
    monkeypatch.setattr(start, "await_answer", lambda path: {"members": members})
    monkeypatch.setattr(start, "patroni_file", lambda: {"name": "pg1"})
    assert start.other_member_leads() == leads
