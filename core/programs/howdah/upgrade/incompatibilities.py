"""Finds what the release notes list as incompatible, as far as the catalogs show it."""

from typing import List


def check_incompatibilities(databases: List[str]) -> None:
    pass
