"""RESULTS LIMIT: compares the rounds that tests/bench/availability has recorded. LIMIT is how long it waited for writes."""

import pathlib
import statistics
import sys
from typing import Dict, List, NamedTuple, Optional


class Round(NamedTuple):
    gap: Optional[float]  # None if writes did not return
    lost: int


def read_rounds(folder: pathlib.Path) -> Dict[str, List[Round]]:
    events = {}
    for file in folder.glob("*"):
        lines = [line.split() for line in file.read_text().splitlines()]
        if lines:
            events[file.name] = [Round(None if gap == "none" else float(gap), int(lost)) for gap, lost in lines]
    return events


def gaps_of(rounds: List[Round]) -> List[float]:
    return [each.gap for each in rounds if each.gap is not None]


def cells(rounds: List[Round], limit: str) -> str:
    gaps = gaps_of(rounds)
    texts = [f"{statistics.median(gaps):.1f} s (at most {max(gaps):.1f})"] if gaps else []
    if len(gaps) < len(rounds):
        texts.append(f"no recovery within {limit} s in {len(rounds) - len(gaps)} of {len(rounds)} rounds")
    return f"{'; '.join(texts)} | {', '.join(str(each.lost) for each in rounds)}"


def main(results: str, limit: str) -> None:
    default, plain = (read_rounds(pathlib.Path(results, name)) for name in ("default", "plain"))
    print("| Event | Defaults: median gap | Rows lost | Plain Patroni: median gap | Rows lost |\n|---|---|---|---|---|")
    for event in sorted({*default, *plain}):
        print(f"| {event} | {cells(default.get(event, []), limit)} | {cells(plain.get(event, []), limit)} |")

    compared = [event for event in sorted(default) if event != "replica-power-cut" and gaps_of(plain.get(event, []))]
    if compared:
        ours, theirs = (
            statistics.geometric_mean(statistics.median(gaps_of(cluster[event])) for event in compared)
            for cluster in (default, plain)
        )
        print(
            f"\nGeometric mean over {', '.join(compared)}: {ours:.1f} s and {theirs:.1f} s; ratio {ours / theirs:.2f}"
        )


if __name__ == "__main__":
    main(*sys.argv[1:])
