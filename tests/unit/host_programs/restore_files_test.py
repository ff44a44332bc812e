"""howdah.restore.files: what pgBackRest's output tells about a restore."""

import pytest

from howdah.restore.bad_pages import bad_files
from howdah.restore.files import DAMAGE_CODES, FileMeter, run_watched


@pytest.mark.parametrize("message, is_damage", [("unexpected eof", True), ("unexpected EOF reading HTTP content", False)])
def test_a_read_error_is_damage_only_if_the_stored_data_ends_early(message, is_damage):
    line = "2027-01-03 00:20:15.051 P00  ERROR: [042]: raised from local-2 protocol: " + message
    assert (run_watched(["sh", "-c", 'echo "$0"; exit 42', line], []) in DAMAGE_CODES) == is_damage


@pytest.mark.parametrize("first, expected", [("(400MB, 80.00%)", 10), ("(bundle F/1/0, 1.5MB, 80.00%)", 60), ("(8KB, 80.00%)", 60)])
def test_only_the_time_of_large_files_grows_with_the_data(monkeypatch, first, expected):
    now = [0]
    monkeypatch.setattr("time.monotonic", lambda: now[0])
    meter = FileMeter()
    for now[0], sizes in [(8, first), (60, "(bundle F/1/9, 8KB, 100.00%)")]:
        assert meter.take("P01 DETAIL: restore file /data/base/5/1 %s checksum 0" % sizes, 500)
    assert meter.transfer_seconds() == expected


def test_the_manifest_names_the_bad_pages():
    manifest = """[target:file]
pg_data/base/5/7={"checksum":"ab","checksum-page":false,"checksum-page-error":[0,[2,4]],"size":8192}
pg_data/base/5/8={"checksum":"ab","checksum-page":true,"size":8192}
pg_tblspc/16390/PG_18_202506291/5/9.1={"checksum-page":false,"size":100}
"""
    assert [(bad["file"], bad["pages"]) for bad in bad_files(manifest)] == [("base/5/7", "0, 2-4"), ("pg_tblspc/16390/PG_18_202506291/5/9.1", "")]
