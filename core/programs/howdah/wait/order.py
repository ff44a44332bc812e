"""What is awaited, and what may be repaired. See await_member.h."""

from typing import List

from howdah.order import Order

# Goals. The first four are health checks of Patroni's REST API.
PRIMARY, STANDBY_LEADER, REPLICA, RUNNING = "primary", "standby-leader", "replica", "health"
CAUGHT_UP, OTHERS_RUNNING = "caught-up", "others-running"

# Data directories that may be moved aside: that of an interrupted bootstrap, that of an interrupted base backup, or
# such a base backup only after Patroni has run crash recovery on it.
BOOTSTRAP, BASE_BACKUP, RECOVERED = "bootstrap", "base-backup", "recovered"


class WaitOrder(Order):
    goal: str
    cluster: str
    member: str
    unit: str
    data: str  # empty if it is unknown
    urls: List[str]  # of Patroni's REST API; the first is this member's
    authority: str
    stall_seconds: int
    replaces: str = ""
    needs_leader: bool = False  # this member or another
    others: List[str] = []
