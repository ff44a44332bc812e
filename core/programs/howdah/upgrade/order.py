"""The order of the upgrade programs, which core/workflow/upgrade/upgrade_commands.cpp builds. MEMBER.copy is the new data directory, and
MEMBER.bin has the new programs."""

from howdah.order import Order


class UpgradeOrder(Order):
    mode: str
    old_version: int
    new_version: int
    old_bin: str
    is_leader: bool
    hard_links: bool  # the copy shares its user files with the original
    jobs: int


UPGRADE = UpgradeOrder()
