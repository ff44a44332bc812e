"""What Patroni and PostgreSQL have logged since the wait began, or since the last repair."""

import re
from typing import NamedTuple

NO_CHECKPOINT = r"(?:PANIC|FATAL): .*could not locate a valid checkpoint record"  # FATAL from PostgreSQL 19 on
DIVERGED = NO_CHECKPOINT + r"|FATAL: .*is not a child of this server.s history"
NO_BOOTSTRAP = r"waiting for .*leader to bootstrap"


class Journal(NamedTuple):
    text: str = ""

    def lines_with(self, pattern: str) -> int:
        return len(re.findall(r"(?:%s).*" % pattern, self.text))

    def after_last(self, pattern: str) -> "Journal":
        return Journal(re.split(pattern, self.text)[-1])

    def last_line(self) -> "Journal":
        return Journal(self.text.rstrip("\n").rpartition("\n")[2])

    def follows_leader(self) -> bool:
        return self.last_line().lines_with(r"from leader '|following a leader \(") > 0

    def reports_no_leader(self) -> bool:
        return self.after_last("Lock owner: ").text.startswith("None")

    def failed_base_backups(self) -> int:
        return self.lines_with("failed to bootstrap from")

    def waits_for_bootstrap(self) -> int:
        return self.lines_with(NO_BOOTSTRAP)

    def still_waits_for_bootstrap(self) -> bool:
        return self.last_line().waits_for_bootstrap() > 0

    def waits_for_recovery(self) -> int:
        return self.lines_with("waiting for end of recovery after bootstrap")

    def control_file_error(self) -> str:
        """Patroni reports a pg_control that it cannot read as it does a missing one."""
        found = re.search(r'global/pg_control"[^:]*: (Permission denied|Input/output error)', self.text)
        return found.group(1) if found else ""

    def lacks_files(self) -> bool:
        """initdb creates these in this order, and syncs none before its end. A base backup writes pg_control last."""
        return (
            self.lines_with("system ID is invalid") >= 2
            or self.lines_with(r'FATAL: .*could not open file "global/pg_filenode.map"') >= 3
            or self.lines_with(r'FATAL: .*database "postgres" does not exist') >= 3
        )

    def lacks_checkpoint(self) -> bool:
        return self.lines_with(NO_CHECKPOINT) > 0

    def has_diverged(self) -> bool:
        """Incomplete data causes the same messages."""
        return self.lines_with(DIVERGED) > 0

    def diverged_starts_with_leader(self) -> int:
        return self.after_last("Lock owner: None").lines_with(DIVERGED)

    def is_rewinding(self) -> bool:
        return self.after_last(DIVERGED).lines_with("running pg_rewind from") > 0

    def doubts_data(self) -> bool:
        return self.lacks_files() or self.has_diverged()
