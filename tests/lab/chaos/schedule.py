"""CLUSTER SEED FAULTS [single]: prints a random schedule for the scenario `chaos`.

The first line is "cluster" and one of default, asynchronous and full. Each other line is one step, and can be deleted to shorten the schedule:

    do ACTION                                  what a DBA does
    during DELAY OPERATION                     what a DBA does with Howdah, DELAY seconds after the next fault has begun
    fault KIND VICTIM SECONDS [DELAY KIND VICTIM SECONDS]    the second fault begins DELAY seconds after the first
"""

import random
import sys

ONE = ["leader", "leader", "leader", "standby", "replica"]
ANY = ONE + ["all"]
VICTIMS = {
    "power": ANY + ["balancer"],
    "cut": ANY + ["balancer", "repository", "repository", "repository"],
    "split": ANY,
    "packet-loss": ANY + ["balancer"],
    "suspend": ANY + ["balancer"],
    "wal-disk-hangs": ANY + ["all"],
    "data-disk-hangs": ANY,
    "disk-fails": ONE,
    "disk-full": ANY,
    "backend-crashes": ANY,
    "postmaster-dies": ANY,
    "postmaster-hangs": ANY,
    "patroni-dies": ANY,
    "patroni-hangs": ANY,
    "etcd-hangs": ANY + ["all"],
    "etcd-stops": ANY + ["all"],
    "haproxy-hangs": ["balancer"],
    "pooler-hangs": ["balancer"],
}
PORTS = {f"{port}-port-{direction}" for port in ("postgres", "rest", "etcd") for direction in ("in", "out")}
VICTIMS.update({kind: ["leader", "leader", "standby", "replica"] for kind in sorted(PORTS)})
# The lab cannot combine these with another fault of the same host.
EXCLUSIVE = {"power", "suspend", "disk-fails", "wal-disk-hangs", "data-disk-hangs"}
MOMENTARY = {"backend-crashes", "postmaster-dies", "patroni-dies"}
NETWORK = {"cut", "split", "packet-loss"} | PORTS
ACTIONS = """pc-pause pc-pause pc-switchover pc-restart pc-reinit pc-edit-config reload-haproxy reload-patroni
    switchover restart reinit backup deploy""".split()
OPERATIONS = """switchover switchover restart restart-leader deploy reinit backup update take-out reboot
    advice advice advice""".split()
LIMITS = [6, 15, 20, 25, 35]  # about retry_timeout, wal_sender_timeout, ttl and the fence, and the failovers after them
ASYNCHRONOUS_LIMITS = [
    10,
    25,
    30,
    40,
    70,
]  # retry_timeout, primary_start_timeout, ttl, the fence, and the failover after it


def duration(rng, cluster):
    limits = ASYNCHRONOUS_LIMITS if cluster == "asynchronous" else LIMITS
    return rng.choice(limits) + rng.randint(-4, 4) if rng.random() < 0.6 else rng.randint(2, 120)


def choose_fault(rng, cluster):
    kinds = [kind for kind in VICTIMS if kind != "pooler-hangs" or cluster == "full"]
    kind, victim = rng.choice([(kind, victim) for kind in kinds for victim in VICTIMS[kind]])
    return kind, victim, duration(rng, cluster)


def can_overlap(first, second):
    kinds, victims = {first[0], second[0]}, {first[1], second[1]}
    share_host = len(victims) == 1 or "all" in victims and not victims & {"balancer", "repository"}
    return not share_host or len(kinds) == 2 and not kinds & EXCLUSIVE and not kinds <= NETWORK


def schedule(cluster, seed, faults):
    rng, lines = random.Random(f"{cluster} {seed}"), [f"cluster {cluster}"]
    while faults > 0:
        if rng.random() < 0.3:
            lines.append("do " + rng.choice(ACTIONS))
        first, second = choose_fault(rng, cluster), choose_fault(rng, cluster)
        is_double = faults > 1 and rng.random() < 0.6 and can_overlap(first, second)
        words = [*first, rng.randint(0, first[2]), *second] if is_double else first
        if rng.random() < 0.85:
            lines.append(f"during {rng.randint(0, first[2] + 5)} {rng.choice(OPERATIONS)}")
        lines.append("fault " + " ".join(map(str, words)))
        faults -= 2 if is_double else 1
    return lines


def single_faults(cluster, seed, faults):
    """Every kind that lasts comes once before any repeats."""
    rng = random.Random(f"single {cluster} {seed}")
    kinds = [kind for kind in VICTIMS if kind not in MOMENTARY and (kind != "pooler-hangs" or cluster == "full")]
    rng.shuffle(kinds)
    chosen = (kinds[index % len(kinds)] for index in range(faults))
    return [f"cluster {cluster}"] + [
        f"fault {kind} {rng.choice(VICTIMS[kind])} {rng.randint(60, 75)}" for kind in chosen
    ]


if __name__ == "__main__":
    generate = single_faults if sys.argv[4:] == ["single"] else schedule
    print("\n".join(generate(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]))))
