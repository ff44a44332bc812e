"""Finds and signals processes through /proc, which works while the data disks hang."""

import os
import sys


def log(text: str) -> None:
    print("howdah: " + text, file=sys.stderr, flush=True)


def read(path: str) -> str:
    """Empty if the file cannot be read."""
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return file.read()
    except OSError:
        return ""


def replace_file(path: str, text: str) -> None:
    with open(path + ".new", "w", encoding="utf-8") as file:
        file.write(text)
    os.rename(path + ".new", path)


class Process:
    def __init__(self, pid: int) -> None:
        head, _, tail = read("/proc/%d/stat" % pid).rpartition(") ")
        fields = tail.split() or ["X"] + ["0"] * 19
        self.pid, self.name, self.state, self.parent = pid, head.partition("(")[2], fields[0], int(fields[1])
        self.identity = "%d:%s" % (pid, fields[19])  # with the start time, because a PID is reused

    def is_alive(self) -> bool:
        return self.state not in "XZ"

    def file(self, name: str) -> str:
        return read("/proc/%d/%s" % (self.pid, name))

    def signal(self, number: int) -> None:
        try:
            if self.is_alive():
                os.kill(self.pid, number)
        except (ProcessLookupError, PermissionError):
            pass


def processes() -> "list[Process]":
    return [process for process in (Process(int(name)) for name in os.listdir("/proc") if name.isdigit()) if process.is_alive()]


def server_is(state: str, data: str) -> bool:
    """`state` is starting or stopping. This reads the data disk."""
    return read(data + "/postmaster.pid").split("\n")[7:8] == [state]
