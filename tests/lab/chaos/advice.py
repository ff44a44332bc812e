"""Reads howdahctl status -o json, and prints the arguments of the first command in the advice of the first alert."""

import json
import re
import sys

ARGUMENT = r"--[a-z-]+|pg\d|lb\d|patroni|etcd|haproxy|full|diff|incr|any|\d"
COMMAND = re.compile(rf"howdahctl ([a-z-]+)(?: PROJECT| \S+\.howdah)?((?: (?:{ARGUMENT})\b)*)")
READING = ("status", "logs", "activity", "history", "copies", "check", "plan", "manual")


def advised(status):
    advice = "".join(alert["next"] for alert in status.get("alerts", [])[:1])
    return next((name + arguments for name, arguments in COMMAND.findall(advice) if name not in READING), "")


if __name__ == "__main__":
    print(advised(json.load(sys.stdin)))
