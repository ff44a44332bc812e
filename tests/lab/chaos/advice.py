"""[MEMBER]: reads howdahctl status -o json, and prints the arguments of the command that the first alert group advises.

With MEMBER, which is the candidate for a failover, it prints those of the group that begins with the alert no-leader.
"""

import json
import sys

READING = ("status", "logs", "activity", "history", "copies", "check", "plan", "manual")


def advised(status):
    groups = status.get("alert_groups") or [{}]
    words = [word for word in (groups[0].get("command") or "").split()[1:] if word != "PROJECT"]
    return "" if not words or words[0] in READING or any(map(str.isupper, words)) else " ".join(words)


def advised_for_election(status: dict, candidate: str) -> str:
    for group in status.get("alert_groups", []):
        if status["alerts"][group["alerts"][0]]["kind"] == "no-leader":
            command = (group["command"] or "").replace("MEMBER", candidate or "MEMBER")
            return advised({"alert_groups": [{"command": command}]})
    return ""


if __name__ == "__main__":
    STATUS = json.load(sys.stdin)
    print(advised_for_election(STATUS, sys.argv[1]) if sys.argv[1:] else advised(STATUS))
