"""The order of a restore, which core/plan/verified_restore.cpp builds."""

import os
from typing import List

from howdah.order import Order


class RestoreOrder(Order):
    mode: str
    stanza: str
    repository: int  # 0 = either
    repository_path: str = ""  # read the repository under this former path
    former_cipher: str = ""  # the directory in which a deployment has kept the passphrase of that path
    repository_time: str = ""  # and as it was at this time
    used_timeline: int = 0  # the highest of the cluster, which that repository may not know
    timeline: int  # 0 = to be found in the archive
    target_kind: str  # as name(TargetKind)
    target_value: str
    target: int  # a time, in milliseconds since the epoch; 0 for the other kinds
    target_exclusive: bool = False
    seed: bool = False  # start from reflinks to the member's files
    processes: int = 0  # of pgBackRest, if the project sets them
    accepted: str = ""  # the text of the incomplete file, if the DBA has accepted that loss
    allow_bad_pages: bool = False
    incomplete_file: str
    damaged_file: str = ""
    roles: List[str] = []  # those whose passwords Howdah sets
    pooler_sql: str = ""
    clone_config: str = ""  # pgBackRest's configuration file for the source of a clone; "" = it is no clone
    clone_roles: str = ""  # a file of SQL statements
    clone_version: int = 0

    def reads_earlier(self) -> bool:
        return bool(self.repository_path or self.repository_time)


RESTORE = RestoreOrder()


def select_repository(number: int) -> None:
    """Every pgBackRest that this program or its server starts then reads only this repository. With a fallback to the other one, an outage would
    look like the end of the archive."""
    RESTORE.repository = number
    if number:
        os.environ["PGBACKREST_REPO"] = str(number)
    if RESTORE.repository_path:
        os.environ["PGBACKREST_REPO%d_PATH" % number] = RESTORE.repository_path
    if os.path.isdir(RESTORE.former_cipher):
        os.environ["PGBACKREST_CONFIG_INCLUDE_PATH"] = RESTORE.former_cipher
    if RESTORE.repository_time:
        os.environ["PGBACKREST_REPO_TARGET_TIME"] = RESTORE.repository_time
