"""howdah.restore.files: which failures of pgBackRest let a restore continue with an older backup."""

import pytest

from howdah.restore.files import DAMAGE_CODES, run_watched


@pytest.mark.parametrize("message, is_damage", [("unexpected eof", True), ("unexpected EOF reading HTTP content", False)])
def test_a_read_error_is_damage_only_if_the_stored_data_ends_early(message, is_damage):
    line = "2027-01-03 00:20:15.051 P00  ERROR: [042]: raised from local-2 protocol: " + message
    assert (run_watched(["sh", "-c", 'echo "$0"; exit 42', line], []) in DAMAGE_CODES) == is_damage
