"""SEED COUNT HAND IMPOSSIBLE: prints the operations of a `lifecycle` run, from the names on stdin.

Without a rotation or a HAND, it draws COUNT of them. Otherwise the five systems share all operations, and HAND is 0 to 4.
"""

import itertools
import pathlib
import random
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parents[1] / "faults"))
import rotation

SYSTEMS = 5
VERSION_CHANGES = ("upgrade", "rollback")


def sequence(names, seed, count, hand, impossible):
    generator = random.Random(seed)
    if hand is None or rotation.number() is None:
        names = sorted(set(names) - set(impossible))
        chosen = [name for _ in range(count) for name in generator.sample(names, len(names))][:count]
    else:
        chosen = rotation.hand(sorted(set(names) - set(VERSION_CHANGES)), hand, SYSTEMS)
        if hand == rotation.number() % 2:  # only the first two systems have a newer major version
            chosen += VERSION_CHANGES
        generator.shuffle(chosen)
    versions = itertools.cycle(VERSION_CHANGES)
    return [next(versions) if name in VERSION_CHANGES else name for name in chosen]


if __name__ == "__main__":
    seed, count, hand, impossible = sys.argv[1:]
    for name in sequence(sys.stdin.read().split(), int(seed), int(count), int(hand) if hand else None, impossible.split()):
        print(name)
