"""Checks a running member against the new version. The leader also tries the upgrade of its schema. Prints one line, "howdah-upgrade JSON"."""

import os
import re
from typing import Dict, List, Tuple

from howdah.order import Order
from howdah.process import output_of, run
from howdah.server.layout import links_of
from howdah.server.member import MEMBER, program
from howdah.server.private import COMMUNITY_LIBRARY_SQL
from howdah.server.space import mount_point_of, reserve_of
from howdah.upgrade.common import add_finding, database_names, has_finding, old_program, print_report, query_rows, query_values, run_in_scratch
from howdah.upgrade.copy import remove_copy
from howdah.upgrade.incompatibilities import check_incompatibilities
from howdah.upgrade.order import UPGRADE
from howdah.upgrade.rsync import try_transfer
from howdah.upgrade.run import check_with_pg_upgrade, create_new_cluster
from howdah.upgrade.trial import restore_schema


class CheckOrder(Order):
    member_slots: List[str]
    full_copy: bool  # the leader copies all its data
    has_backups: bool
    has_replicas: bool


CHECK = CheckOrder()
ORDERS = [UPGRADE, CHECK]


def new_directories() -> Tuple[str, str]:
    """Of the libraries and of the shared files. Debian has pg_config in a package that may not be installed."""
    if os.path.exists(program("pg_config")):
        libraries, shared = output_of(run([program("pg_config"), "--pkglibdir", "--sharedir"])).splitlines()
        return libraries, shared
    prefix = os.path.dirname(MEMBER.bin)
    return prefix + "/lib", prefix + "/share" if os.path.isdir(prefix + "/share") else "/usr/share/postgresql/%d" % UPGRADE.new_version


def check_libraries(names: List[str], database: str, code: str = "library") -> None:
    libraries = new_directories()[0]
    for name in names:
        path = os.path.join(libraries, re.sub(r"^\$libdir/", "", name))
        if not os.path.isfile(path) and not os.path.isfile(path + ".so"):
            timescale = re.search(r"timescaledb-(tsl-)?(\d.*)", name)
            if timescale:
                add_finding("timescaledb", timescale.group(2) + (" Community Edition" if timescale.group(1) else ""), "", database)
            else:
                add_finding(code, name, "", database)


def check_extensions(databases: List[str]) -> Dict[str, str]:
    """Returns the version that the new packages have of each extension."""
    versions, shared = {}, new_directories()[1]
    for database in databases:
        for name in query_values("SELECT extname FROM pg_extension", database):
            try:
                with open("%s/extension/%s.control" % (shared, name), errors="replace") as file:
                    versions[name] = "".join(re.findall(r"(?m)^\s*default_version\s*=\s*'?([^'\s]+)", file.read()))
            except FileNotFoundError:
                add_finding("extension", name, "", database)
        check_libraries(query_values("SELECT DISTINCT probin FROM pg_proc WHERE oid >= 16384 AND probin <> ''", database), database)
        check_libraries(query_values(COMMUNITY_LIBRARY_SQL, database), database)
    return versions


def check_configuration() -> None:
    """With -C, the new server only reads the files."""
    result = run([program("postgres"), "-D", MEMBER.data, "-C", "shared_preload_libraries"])
    for name, file in re.findall(r'unrecognized configuration parameter "(.*?)" in file "(.*?)"', result.stderr):
        add_finding("parameter", name, file)
    if result.returncode != 0 and not has_finding("parameter"):
        add_finding("configuration", "", " ".join(re.findall(r"(?:LOG|FATAL): +(.*)", result.stderr)) or result.stderr)
    preloaded = ",".join(query_values("SHOW shared_preload_libraries; SHOW session_preload_libraries"))
    check_libraries([name.strip(' "') for name in preloaded.split(",") if name.strip()], "", "preloaded-library")
    if query_values("SELECT setting FROM pg_settings WHERE name = 'recovery_min_apply_delay' AND setting <> '0' AND pg_is_in_recovery()"):
        add_finding("delayed")


def check_locales(databases: List[str]) -> None:
    """Both versions use the host's C library, but each can have its own ICU."""
    for database, locale in query_rows(2, "SELECT datname, unnest(ARRAY[datcollate, datctype]::text[]) FROM pg_database"):
        if run(["env", "LC_ALL=" + locale, "locale"]).stderr:
            add_finding("locale", locale, "", database)
    old, new = ("".join(re.findall(r"libicui18n\.so\.(\d+) ", run(["ldd", path]).stdout)) for path in (old_program("postgres"), program("postgres")))
    for database in databases if old != new else []:
        if query_values("""SELECT 1 FROM pg_database WHERE datname = current_database() AND to_jsonb(pg_database) ->> 'datlocprovider' = 'i'
                           UNION SELECT 1 FROM pg_index, pg_collation AS used WHERE used.oid = ANY (indcollation) AND collprovider = 'i'""", database):
            add_finding("icu", old, new, database)


def check_space(databases: List[str]) -> None:
    """The copy holds the old and the new catalogs, and the WAL of their restore."""
    statement = "SELECT sum(pg_total_relation_size(oid)) FROM pg_class WHERE oid < 16384 AND relkind = 'r' AND oid <> 2613"
    catalogs = sum(int(query_values(statement, database)[0]) for database in databases)
    parts = links_of(MEMBER.data)
    needs = [(MEMBER.data, 2 * catalogs + (64 << 20)), (parts.pop("pg_wal", MEMBER.data), catalogs + (64 << 20))]
    for directory in [MEMBER.data, *parts.values()] if CHECK.full_copy else []:
        needs.append((directory, int(run(["du", "-sxb", "--exclude=pg_wal", directory]).stdout.split()[0])))
    for mount_point in sorted({mount_point_of(directory) for directory, _ in needs}):
        disk = os.statvfs(mount_point)
        needed = reserve_of(disk.f_blocks * disk.f_frsize) + sum(size for directory, size in needs if mount_point_of(directory) == mount_point)
        if disk.f_bavail * disk.f_frsize < needed:
            add_finding("space", mount_point, "%d %d" % (disk.f_bavail * disk.f_frsize, needed))


def check_replication() -> None:
    """pg_upgrade keeps no physical slot, and logical slots and the state of subscriptions only from version 17 on."""
    for name, database, active in query_rows(3, "SELECT slot_name, database, active FROM pg_replication_slots WHERE NOT temporary"):
        if not database and name not in CHECK.member_slots:
            add_finding("physical-slot", name)
        elif database and (UPGRADE.old_version < 17 or active == "f"):
            add_finding("lost-slot" if UPGRADE.old_version < 17 else "idle-slot", name, "", database)
    if UPGRADE.old_version < 17:
        for name, database in query_rows(2, "SELECT subname, datname FROM pg_subscription JOIN pg_database ON pg_database.oid = subdbid"):
            add_finding("subscription", name, "", database)


def check_pgbackrest(scratch: str) -> None:
    """Creates a stanza for the new cluster in the scratch directory: pgBackRest refuses a version that it does not know."""
    result = run(["pgbackrest", "--no-config", "--stanza=trial", "--pg1-path=" + MEMBER.copy, "--no-online", "--log-level-file=off",
                  "--repo1-path=" + scratch + "/repository", "--lock-path=" + scratch, "stanza-create"])
    if result.returncode != 0:
        add_finding("pgbackrest", run(["pgbackrest", "version"]).stdout.strip(), "".join(re.findall(r"ERROR: (.*)", result.stdout + result.stderr)[:1]))


def check_rsync(scratch: str) -> None:
    try:
        try_transfer(scratch)
    except OSError as error:
        add_finding("rsync", "", str(error))


def check_member(scratch: str) -> None:
    for path in (old_program("postgres"), old_program("pg_controldata"), program("postgres"), program("pg_upgrade")):
        if not os.path.exists(path):
            add_finding("program", path)
    if has_finding("program"):
        print_report()
        return
    databases = database_names()
    versions = dict(check_extensions(databases), PostgreSQL=re.findall(r"\d+[.\w]+", output_of(run([program("postgres"), "-V"])))[0])
    check_configuration()
    check_locales(databases)
    check_space(databases)
    if CHECK.has_replicas:
        check_rsync(scratch)
    seconds = 0.0
    if UPGRADE.is_leader:
        check_replication()
        check_incompatibilities(databases)
        if has_finding("parameter", "configuration", "preloaded-library", "locale", "space"):
            add_finding("incomplete")
        else:
            try:
                create_new_cluster(scratch)
                if CHECK.has_backups:
                    check_pgbackrest(scratch)
                check_with_pg_upgrade(scratch)
                seconds = restore_schema(scratch)
            finally:
                remove_copy()
    print_report(versions=versions, schema_seconds=seconds, checksums=query_values("SHOW data_checksums") == ["on"])


def main() -> None:
    run_in_scratch(check_member)
