"""Which events blocked the window by its own doing, from what the program's watchdog wrote.

The hosts share this machine with the window, which may wait for a processor: what counts is what its thread worked, and what it waited for
itself. A painting waits for the display server, which has to share too.
"""

from collections import Counter

NOTICED = 50  # ms: what the watchdog calls slow
FROZEN = 250


def own(events):
    """Those that took long by the program's doing: not by the clock alone."""
    return [event for event in events if event["cpu_ms"] > NOTICED or (event["waits"] > 0 and not event["paints"])]


def frozen(events):
    """An event that only worked is judged by its processor time. One that waited is judged by the clock, unless it painted."""
    return [event for event in events if event["ms" if event["waits"] > 0 and not event["paints"] else "cpu_ms"] > FROZEN]


def worked(events):
    """Too much work: over 100 ms, or over 50 ms more than once. A thread's processor time contains what the host of a virtual machine takes
    for others; that meets an event once, the program's own work each time."""
    busy = [event for event in events if event["cpu_ms"] > NOTICED]
    times = Counter(event["what"] for event in busy)
    return [event for event in busy if event["cpu_ms"] > 2 * NOTICED or times[event["what"]] > 1]


def told(events):
    return ", ".join(f"{event['ms']:.0f} ms ({event['cpu_ms']:.0f} ms of work) by {event['what']}" for event in events[:10])
