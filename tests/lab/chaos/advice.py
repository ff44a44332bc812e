"""Reads howdahctl status -o json, and prints the arguments of the command that the first alert group advises."""

import json
import sys

READING = ("status", "logs", "activity", "history", "copies", "check", "plan", "manual")


def advised(status):
    groups = status.get("alert_groups") or [{}]
    words = [word for word in (groups[0].get("command") or "").split()[1:] if word != "PROJECT"]
    return "" if not words or words[0] in READING or any(map(str.isupper, words)) else " ".join(words)


if __name__ == "__main__":
    print(advised(json.load(sys.stdin)))
