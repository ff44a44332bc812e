"""Keeps the replay of CREATE TABLESPACE away from the original.

The WAL record has the tablespace's location, so the copy would link to the original's directory and write there, whatever --tablespace-map says.
The replaying server therefore sees read-only filesystems, and fails at such a record. It is started again with the copy's part mounted on that
location, and the link is corrected as soon as it exists.
"""

import os
import re
from typing import Any, Dict

from howdah.process import Stop
from howdah.server.layout import clear_directory, copy_directories, create_part, links_of, live_directories, point_link
from howdah.server.member import MEMBER
from howdah.server.sandbox import can_confine, confined_environment, confinement


class Redirects:
    def __init__(self, scratch: str) -> None:
        self.scratch = scratch
        self.parts: Dict[str, str] = {}  # by location
        self.is_confined = can_confine(live_directories())
        newer = sorted(set(links_of(MEMBER.data)) - set(links_of(MEMBER.copy)) - {"pg_wal"})
        if newer and not self.is_confined:
            raise Stop("restore-tablespaces", links_of(MEMBER.data)[newer[0]])

    def process_options(self) -> Dict[str, Any]:
        if not self.is_confined:
            return {}
        binds = {directory: directory for directory in [self.scratch, *copy_directories(), *self.parts.values()]}
        return dict(preexec_fn=confinement({**binds, **self.parts}, live_directories()), env=confined_environment(self.scratch))

    def add_from(self, log: str) -> bool:
        """Whether the server failed at a location that is now redirected."""
        failed = re.search(r'FATAL: .*(?:could not set permissions on directory "(/.*)": |directory "(/.*)" does not exist)', log)
        location = failed and (failed.group(1) or failed.group(2))
        if not self.is_confined or not location or location in self.parts or "Tablespace/CREATE" not in log:
            return False
        try:
            os.makedirs(location, 0o700, exist_ok=True)
        except OSError:
            raise Stop("restore-directory", location)
        self.parts[location] = create_part(os.path.realpath(location) if os.path.islink(location) else location)
        if self.parts[location] not in links_of(MEMBER.copy).values():
            clear_directory(self.parts[location])
        print("replaying tablespace %s into %s" % (location, self.parts[location]))
        return True

    def correct_links(self) -> None:
        """The server sees the same files at both paths, so this is safe while it runs."""
        for link, location in links_of(MEMBER.copy).items():
            for redirected, part in self.parts.items():
                if os.path.realpath(redirected) == os.path.realpath(location):
                    point_link(link, part)
