"""Runs the programs of a migration. HOWDAH_SOURCE_BIN names the programs of an older source."""

import json
import os
import re
import subprocess
import sys

from conftest import BIN, ENVIRONMENT, Member, call

SOURCE_BIN = os.environ.get("HOWDAH_SOURCE_BIN", BIN)
SCHEMA = """
CREATE TABLE orders (id serial PRIMARY KEY, note text, price float8, prices float4[], at timestamptz DEFAULT now());
INSERT INTO orders (note, price, prices) SELECT 'größe ' || n, 0.1::float8 * n + 0.2, ARRAY[0.1 * n] FROM generate_series(1, 1000) n;
CREATE TABLE events (day int, kind text, PRIMARY KEY (day)) PARTITION BY RANGE (day);
CREATE TABLE early PARTITION OF events FOR VALUES FROM (0) TO (50);
CREATE TABLE late PARTITION OF events DEFAULT;
INSERT INTO events SELECT n, 'a' FROM generate_series(1, 100) n;
CREATE TABLE "no key's ü" (document json, "order" int REFERENCES orders);
INSERT INTO "no key's ü" VALUES ('{}', 1), ('{}', 1);
CREATE TABLE whole (document json);
ALTER TABLE whole REPLICA IDENTITY FULL;
INSERT INTO whole VALUES ('1');
CREATE UNLOGGED TABLE cache (n int PRIMARY KEY);
INSERT INTO cache VALUES (1);
CREATE MATERIALIZED VIEW totals AS SELECT count(*) FROM orders;
SELECT lo_from_bytea(4242, 'first');
GRANT SELECT ON LARGE OBJECT 4242 TO readers;
GRANT SELECT ON orders TO readers;
GRANT ALL ON orders, orders_id_seq TO web;
"""


class Source(Member):
    def __init__(self, home, template):
        if SOURCE_BIN != BIN:
            template = home.with_name("old")
            call(SOURCE_BIN + "/initdb", "-U", "postgres", "-A", "trust", "--no-sync", template)
        super().__init__(home, template, "password_encryption = 'scram-sha-256'\nmax_prepared_transactions = 2")
        (self.data / "pg_hba.conf").write_text("local all mover scram-sha-256\nlocal all all trust\n")
        self.sql(r"SELECT pg_reload_conf(); CREATE ROLE mover LOGIN REPLICATION PASSWORD 'a:b\c' IN ROLE pg_signal_backend")

    def create_shop(self):
        self.sql("""CREATE ROLE owner ROLE mover; CREATE ROLE readers; CREATE ROLE web LOGIN PASSWORD 'web' IN ROLE readers; CREATE DATABASE shop OWNER owner;
            ALTER ROLE web SET search_path = public, other; ALTER DATABASE shop SET work_mem = '5MB'""")
        self.sql("SET ROLE owner;" + SCHEMA, "shop")

    def call(self, *argv, **options):
        return call(*argv, PGHOST=str(self.home), PGOPTIONS="-c default_transaction_read_only=off -c statement_timeout=0", **options)

    def start(self):
        call(SOURCE_BIN + "/pg_ctl", "-D", self.data, "-l", self.home / "log", "-w", "start")

    def additions(self):
        return self.sql("SELECT (SELECT count(*) FROM pg_replication_slots) + (SELECT count(*) FROM pg_publication)", "shop")

    def admits_writers(self):
        return self.sql("SELECT has_database_privilege('web', 'shop', 'CONNECT') AND NOT EXISTS "
                        "(SELECT FROM pg_db_role_setting WHERE setconfig::text ~ 'read_only')") == "t"


class Migration:
    PROGRAMS = dict(check="prepare", trial="prepare", install="prepare", uninstall="prepare",
                    copy="transfer", discard="transfer", abort="transfer", preview="cutover", cutover="cutover")

    def __init__(self, source, target):
        self.source, self.target = source, target
        self.project = {}  # keys of every order
        self.trusts_functions = True

    def start(self, mode, **order):
        home = self.target.home
        order = dict(mode=mode, directory=f"{home}/migration", copy="", bin=BIN, port=5432, live_socket=str(home), patroni_config=f"{home}/patroni.yml") | self.project | order
        return subprocess.Popen([sys.executable, "-Bu", "-m", "howdah", "migrate." + self.PROGRAMS[mode], json.dumps(order)], cwd="/", text=True, start_new_session=True,
                                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, env=dict(ENVIRONMENT, PYTHONPATH=str(home.parent)))

    def run(self, mode, request=None, fails="", **order):
        process = self.start(mode, **order)
        given = dict(request or {})
        password = given.pop("password", "")
        output = self.output = process.communicate(f"{json.dumps(given)}\n{password}" if password else "", 240)[0]
        invoked = re.findall(r"(?m)^difference (\w+): invoked ", output)
        if invoked and self.trusts_functions and "accepted" not in order:
            return self.run(mode, request, fails, accepted=invoked, **order)
        marked = dict(line.split(" ", 1) for line in output.splitlines() if line.startswith("howdah-"))
        assert (marked.get("howdah-error", "").split(" ")[0], process.returncode != 0) == (fails, bool(fails)), output
        return marked["howdah-error"] if fails else json.loads(marked.get("howdah-migration", "{}"))

    def request(self, online, user="mover", **more):
        return dict(id="1", source="old", conninfo=f"host={self.source.home} user={user}", password=r"a:b\c", ca="", online=online, jobs=2,
                    prefix="howdah_test", databases={"shop": "shop"}, default_database="") | more

    def findings(self, mode, online, **more):
        return {finding["kind"]: finding["examples"] for finding in self.run(mode, self.request(online, **more))["findings"]}

    def copy(self, online, **more):
        self.run("install", self.request(online, **more))
        return self.run("copy")

    def deploy(self, users, databases, private=False):
        """`users`: the level of each, by database. `databases`: the owner of each."""
        state = {"roles": {}, "databases": {name: {"private": owner} if private else {} for name, owner in databases.items()}}
        for user, levels in users.items():
            items = state["roles"][user] = {"login": "on"}
            for name, level in levels.items():
                group = f"howdah_{name}_r{level[5]}"
                items.update({"access:" + name: level, "member:" + group: "on"})
                state["databases"][name].update({level: databases[name], "group:" + level: group})
        (self.target.home / "access.json").write_text(json.dumps(state))
        self.target.run("access.main", "", json.dumps(state) + "\n{}", mode="apply")
        self.project = dict(access_file=f"{self.target.home}/access.json", private=private)

    def cut_over(self):
        """Accepts what the preview lists. Returns that, and the result."""
        preview = self.run("preview")
        preview["differences"] = [item for item in preview.get("differences", []) if item["kind"] != "invoked"]
        ids = [item["id"] for item in preview["differences"] if item["id"]]
        if ids:
            self.run("cutover", fails="migration-unaccepted")
            assert "unlocks the source" not in self.output
        return preview["differences"], self.run("cutover", accepted=ids)

    def assert_equal(self):
        def content(server):
            lines = call("pg_dump", "--no-publications", "-U", "postgres", "-h", server.home, "-n", "public", "-b", "--extra-float-digits=0", "shop").splitlines()
            return sorted(line for line in lines if line and not line.startswith(("--", "\\restrict", "\\unrestrict", "SET ")) and "SCHEMA public" not in line)
        assert content(self.source) == content(self.target)
        assert self.target.sql("SELECT count(*) FROM pg_subscription") == self.source.additions() == "0"

    def assert_undone(self):
        assert self.source.admits_writers()
        assert self.target.sql("SELECT count(*) FROM pg_database WHERE datname = 'shop'") == "0"
