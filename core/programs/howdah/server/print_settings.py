"""Prepares the socket directory of a private server that a shell script starts, and prints that server's options, one on each line."""

from howdah.order import Order
from howdah.process import output_of, run
from howdah.server.limits import origin_limit
from howdah.server.member import MEMBER, program
from howdah.server.settings import lock_settings, major_version, private_server_settings


class SettingsOrder(Order):
    socket: str


SETTINGS = SettingsOrder()
ORDERS = [SETTINGS]


def main() -> None:
    version = major_version(MEMBER.copy)
    settings = dict(private_server_settings(SETTINGS.socket, version), **origin_limit(version))
    settings.update(lock_settings(MEMBER.copy, output_of(run([program("pg_controldata"), MEMBER.copy]))))
    for pair in settings.items():
        print("--%s=%s" % pair)
