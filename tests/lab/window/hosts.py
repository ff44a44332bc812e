#!/usr/bin/python3
"""hosts.py PROGRAM WORK PROJECT SECRETS KNOWN_HOSTS HOST: a DBA takes a host out of service, returns it, and previews a reboot.

Run at a desk of its own (tests/lab/window/desk). Pictures go to WORK.
"""

import sys

from board import Board
from person import Lost, Person, fail
from program import Program


def carry_out(board, entry, preview, button, picture):
    board.person.menu("Member", entry)
    board.person.await_step(preview, 90)
    board.person.picture(picture)
    board.carry_out(button)


def main(howdah, work, project, secrets, known_hosts, host):
    person, program = Person("howdah", patience=60), Program(howdah, work, known_hosts)
    board = Board(person)
    program.start("--secrets", secrets, project)
    try:
        person.press("Monitor")
        board.await_card(host, "OK", 90)
        board.select(host)
        carry_out(
            board, "Take out of service…", "These services stay stopped", "Take out", program.work / "take-out.png"
        )
        board.await_card(host, "ut of service", 60)
        person.picture(program.work / "out.png")
        board.select(host)
        carry_out(board, "Return to service…", "Its services start", "Return", program.work / "return.png")
        board.await_card(host, "OK", 90)
        person.menu("Member", "Rolling reboot…")
        person.await_step("Each host is rebooted", 90)
        person.picture(program.work / "reboot.png")
    except Lost as error:
        fail(str(error))
    finally:
        person.picture(program.work / "end.png")
        program.stop()


main(*sys.argv[1:])
