"""The programs that stay installed on a member, without a server."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).parents[3] / "core/programs"))
