"""Selects the repeats of a run. HOWDAH_ROTATION is the number of the rotation; without it, a test runs its exhaustive form."""

import os


def number():
    text = os.environ.get("HOWDAH_ROTATION", "")
    return int(text) if text else None


def turn(cases, period):
    """The cases of this rotation. Any `period` successive rotations have each case once."""
    return list(cases) if number() is None else list(cases)[number() % period::period]


def hand(cases, player, players):
    """Deals all cases in every rotation. In `players` successive rotations, each player gets each case once."""
    return list(cases)[(player + (number() or 0)) % players::players]
