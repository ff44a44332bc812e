"""Errors, child processes and values that all programs share."""

import datetime
import os
import signal
import subprocess
import sys
import time
from typing import List, Optional

TIME = r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)(?:\.(\d+))?"


class Stop(Exception):
    """The arguments are an error code and its detail."""


def parse_time(seconds: str, fraction: Optional[str]) -> float:
    whole = datetime.datetime.strptime(seconds + " +0000", "%Y-%m-%d %H:%M:%S %z")
    return whole.timestamp() + float("0." + (fraction or "0"))


def time_text(seconds: float) -> str:
    """Rounded up to a millisecond, so that the text is a recovery target that includes the commit."""
    whole, milliseconds = divmod(-(-round(seconds * 1e6) // 1000), 1000)
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(whole)) + ".%03dZ" % milliseconds


def run(argv: List[str], stdin: str = "", **variables: str) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(argv, input=stdin, stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding="utf-8", errors="surrogateescape",
                          env=dict(os.environ, TZ="UTC", LC_ALL="C", **variables))


def output_of(result: "subprocess.CompletedProcess[str]") -> str:
    if result.returncode != 0:
        sys.exit(result.stderr.strip() or "%s exited with code %d" % (result.args[0], result.returncode))
    return result.stdout


def values_of(text: str) -> List[str]:
    return text.split("\0")[:-1]


def write_synced(path: str, content: bytes) -> None:
    with open(path, "wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())


def unwind_on_sigterm() -> None:
    """Lets a canceled program clean up."""
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
