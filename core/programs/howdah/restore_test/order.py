"""The order of a restore test, which core/plan/restore/restore_test_files.cpp adds to that of a restore."""

from typing import Dict, List

from howdah.order import Order


class RestoreTestOrder(Order):
    host: str
    members: int
    state: str  # the directory of the results
    repositories: List[int]
    locations: Dict[str, str]  # by the number of the repository
    shared_schedule: str  # "" = this member runs the test without an election
    sql: str
    database: str
    time_limit: int  # in seconds, for the test of one repository
    stall_seconds: int


TEST = RestoreTestOrder()
