"""The progress lines of howdah.restore."""

import pytest

from howdah.progress import progress_line


@pytest.mark.parametrize("percent, seconds, expected", [
    (0.01, 2, "100 1000000 0"),
    (0.01, 600, "100 1000000 0"),
    (50, 0.1, "500000 1000000 0"),
    (10, 2, "100000 1000000 50000"),
    (1, 100, "10000 1000000 100"),
])
def test_the_rate_is_reported_only_after_a_representative_share(percent, seconds, expected):
    assert progress_line(1000000, percent, seconds) == "howdah-progress " + expected
