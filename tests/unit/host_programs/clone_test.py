"""howdah.restore.clone, without a server."""

import os

import pytest

from howdah.process import Stop
from howdah.restore import clone
from howdah.restore.order import RESTORE
from howdah.server.member import MEMBER


def test_another_version_fails_and_leaves_no_credentials(tmp_path, monkeypatch):
    source = tmp_path / "source"
    source.mkdir()
    (source / "pgbackrest.conf").write_text('[{"db": [{"id": 1, "version": "15"}], "backup": [{"database": {"id": 1}}]}]')
    (source / "roles.sql").write_text("")
    (tmp_path / "pgbackrest").write_text('#!/bin/sh\ncat "$PGBACKREST_CONFIG"\n')
    (tmp_path / "pgbackrest").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    monkeypatch.setenv("PGBACKREST_CONFIG", "")
    monkeypatch.setattr(clone, "unwind_on_sigterm", lambda: None)
    for key, value in dict(stanza="origin", target=0, target_kind="latest", clone_config=f"{source}/pgbackrest.conf",
                           clone_roles=f"{source}/roles.sql", clone_version=17).items():
        monkeypatch.setattr(RESTORE, key, value, raising=False)
    with pytest.raises(Stop) as stop:
        clone.clone_from_source("")
    assert stop.value.args == ("clone-version", "15 17")
    assert not list(source.iterdir())


def test_the_settings_that_name_the_source_are_removed(tmp_path, monkeypatch):
    kept = "archive_timeout = '60s'\nwork_mem = '8MB'\n"
    (tmp_path / "conf.d").mkdir()
    files = [tmp_path / name for name in ("postgresql.auto.conf", "postgresql.base.conf", "conf.d/archive.conf")]
    for file in files:
        file.write_text("archive_command = 'pgbackrest --stanza=origin archive-push %p'\n  Archive_Library 'other'\n" + kept
                        + "recovery_target_time = 'now'\nrestore_command='cp'\nprimary_conninfo = 'host=origin'")
    monkeypatch.setattr(MEMBER, "copy", str(tmp_path), raising=False)
    clone.remove_source_settings()
    assert [file.read_text() for file in files] == [kept] * 3
