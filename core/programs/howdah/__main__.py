"""python -m howdah MODULE ORDER [ARGUMENT]: reads the order, continues as postgres if started as root, and calls main() of the module.

The module lists the parts of its order in ORDERS. A failure that Howdah can explain ends with "howdah-error CODE DETAIL" (core/run/diagnosis).
"""

import importlib
import sys

from howdah.order import read_order
from howdah.process import Stop
from howdah.server.member import MEMBER
from howdah.server.sandbox import become_postgres

program_module = importlib.import_module("howdah." + sys.argv[1])
read_order(sys.argv[2], [MEMBER, *program_module.ORDERS])
if MEMBER.patroni_config:  # otherwise there is no member to act for
    become_postgres()
try:
    program_module.main()
except Stop as stop:
    sys.exit("howdah-error %s %s" % (stop.args[0], stop.args[1].replace("\n", " ")))
