"""Howdah names exactly the differences that the oracle finds. HOWDAH_SEEDS=FIRST-LAST runs other seeds."""

import os

import pytest

from access_oracle import added, differences, named, observe
from generated_database import Generator

FIRST, LAST = map(int, os.environ.get("HOWDAH_SEEDS", "1-1").split("-"))
SEEDS = range(FIRST, LAST + 1)
LIVE = [("TABLE", "public.live")]
LEVELS = {"read-only": {"SELECT"}, "read-write": {"SELECT", "INSERT", "UPDATE", "DELETE", "USAGE"}, "": set()}


def create(server, seed):
    generator = Generator(seed, int(server.sql("SHOW server_version_num")) // 10000)
    server.sql(generator.server_sql())
    zone = observe(server, "shop", generator.owner, [])[1].get("timezone")
    server.sql(f"SET timezone = '{zone}';" * bool(zone) + generator.database_sql(), "shop")
    return generator


def observe_all(server, database, logins, objects):
    return {login: observe(server, database, login, objects) for login in logins}


def logins_of(server):
    return server.sql("SELECT rolname FROM pg_roles WHERE rolcanlogin AND NOT rolsuper AND rolname <> 'mover'").split()


def computed_values(server, database, generator):
    queries = {("computed", f"{table}.day"): f"SELECT array_agg(day - '2026-01-01' ORDER BY id) FROM {table}" for table in generator.computed}
    queries["refreshed", "public.days"] = "SELECT array_agg(note ORDER BY id) FROM public.days"
    return dict(zip(queries, server.sql(";".join(queries.values()), database).split("\n")))


def assert_data_is_named(items, before, after):
    listed = {(item["kind"], detail) for item in items if not item["logins"] and item["kind"] != "public" for detail in item["details"]}
    assert listed == {key for key in before if before[key] != after[key]}


def set_up_cluster(migration, generator):
    """Returns the project's owner of shop, and the level of its user."""
    migration.target.sql(generator.cluster_sql())
    declares, level = generator.chance(0.5), generator.random.choice(list(LEVELS))
    migration.target.sql("CREATE DATABASE shop OWNER app" * declares)
    migration.deploy({"reader": {"shop": level} if declares and level else {}}, dict(live="app", **{"shop": "app"} if declares else {}), generator.chance(0.6))
    return {"shop": "app"} if declares else {}, level if declares else ""


def assert_no_reach(migration, live, listed):
    """In the other database, the cluster's logins have what they had, and the copied ones nothing."""
    for login, (rights, _) in observe_all(migration.target, "live", logins_of(migration.target), LIVE).items():
        if login in live:
            assert rights == live[login][0]
        else:
            assert {("outside", login, right) for right in rights if right[1].startswith("TABLE")} <= listed


@pytest.mark.parametrize("online", [False, True], ids=["offline", "online"])
@pytest.mark.parametrize("seed", SEEDS)
def test_migration(empty_migration, seed, online):
    migration, source, target = empty_migration, empty_migration.source, empty_migration.target
    generator = create(source, 2 * seed + online)
    source.sql("ALTER ROLE mover SUPERUSER" if generator.owner == "postgres" or generator.chance(0.3) else
               f"ALTER ROLE mover BYPASSRLS; GRANT {', '.join(generator.roles)} TO mover")
    owners, level = set_up_cluster(migration, generator)
    live = observe_all(target, "live", logins_of(target), LIVE)
    before, values = observe_all(source, "shop", logins_of(source), generator.objects), computed_values(source, "shop", generator)

    migration.copy(online, owners=owners)
    assert_no_reach(migration, live, set())
    if generator.chance(0.3):
        migration.run("abort")
        assert observe_all(target, "live", logins_of(target), LIVE) == live
        migration.run("uninstall")
        migration.copy(online, owners=owners, id="2")
    previewed, result = migration.cut_over()

    items = result.get("differences", [])
    after = observe_all(target, "shop", {*before, *live}, generator.objects)
    listed = {entry for entry in named(items, generator.objects + LIVE) if entry[1] != "mover"}
    assert {entry for entry in listed if entry[0] not in ("gained", "outside")} == differences(before, after)
    assert {entry for entry in named(previewed, generator.objects + LIVE) if entry[1] != "mover"} == listed
    assert_data_is_named(items, values, computed_values(target, "shop", generator))
    assert_no_reach(migration, live, listed)
    for login in set(live) - {owners.get("shop", generator.owner)}:
        gained = {right for kind, other, right in listed if other == login and kind in ("gained", "wider")}
        beyond = {right for right in added({}, after[login][0]) if right[1].startswith(("TABLE", "SEQUENCE")) and right[0] not in LEVELS[level * (login == "reader")]}
        assert beyond <= gained <= set(after[login][0])


@pytest.mark.parametrize("seed", SEEDS)
def test_recovery(member, seed):
    generator = create(member, -seed)
    before, values = observe_all(member, "shop", logins_of(member), generator.objects), computed_values(member, "shop", generator)
    member.back_up()
    member.sql("DROP DATABASE shop;" + generator.later_changes_sql())
    items = member.recover("", "recovered", database="shop").report.get("differences", [])
    listed = {entry for entry in named(items, generator.objects) if entry[1] != "postgres"}
    assert listed == differences(before, observe_all(member, "recovered", before, generator.objects))
    assert_data_is_named(items, values, computed_values(member, "recovered", generator))
