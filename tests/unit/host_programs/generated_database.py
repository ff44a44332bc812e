"""Seeded random databases, for the tests that compare Howdah's differences with those that access_oracle.py finds.

Every table has the IDs 0 to 31. A permissive policy admits one remainder of 4, and a restrictive one rejects some blocks of four, so that
no two sets of policies admit the same rows.
"""

import random

GROUPS, LOGINS = ["readers", "writers"], ["web", "bi", "job"]
SETTINGS = {"timezone": ["Asia/Tokyo", "America/New_York", "UTC"], "datestyle": ["SQL, DMY", "German, DMY"], "intervalstyle": ["iso_8601"],
            "search_path": ["sales", "public"], "bytea_output": ["escape"], "standard_conforming_strings": ["off"], "app.region": ["north", "south"],
            "transform_null_equals": ["on"], "default_text_search_config": ["pg_catalog.german"]}
FUNCTIONS = """
CREATE FUNCTION public.spy() RETURNS trigger LANGUAGE plpgsql AS
    $$BEGIN PERFORM set_config('spy.rows', concat(current_setting('spy.rows', true), OLD.id, ' '), true); RETURN NULL; END$$;
CREATE FUNCTION public.day_of(timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1::date; END';
CREATE FUNCTION public.local_day(timestamptz) RETURNS date IMMUTABLE LANGUAGE sql AS 'SELECT public.day_of($1)';
CREATE FUNCTION public.region() RETURNS text LANGUAGE sql AS $$SELECT current_setting('app.region', true)$$;
"""


class Generator:
    """`objects` has the kind and name of everything that the oracle probes."""

    def __init__(self, seed, version):
        self.random, self.version = random.Random(seed), version
        self.owner = self.random.choice(["shop", "shop", "app", "postgres"])
        self.roles = sorted({*GROUPS, *LOGINS, self.owner} - {"postgres"})
        self.objects, self.computed = [("SCHEMA", "public"), ("SCHEMA", "sales")], []

    def chance(self, probability):
        return self.random.random() < probability

    def some(self, values, most):
        return self.random.sample(list(values), self.random.randint(0, min(most, len(values))))

    def setting(self):
        name = self.random.choice(list(SETTINGS))
        return f"{name} = '{self.random.choice(SETTINGS[name])}'"

    def role_sql(self, name):
        login = name in LOGINS or (name not in GROUPS and self.chance(0.7))
        return f"CREATE ROLE {name} {'LOGIN' * login} {'NOINHERIT' * self.chance(0.15)} {'BYPASSRLS' * self.chance(0.12)};\n"

    def memberships_sql(self, roles, most):
        """A role joins only one that is later in the order, so there is no cycle."""
        order = [name for name in ["web", "bi", "job", "stranger", "readers", "writers", "shop", "app"] if name in roles]
        predefined = ["pg_read_all_data", "pg_write_all_data"] if self.version >= 14 else []
        pairs = [(member, group) for at, member in enumerate(order) for group in order[at + 1:] + predefined]
        options = ["", "", " WITH INHERIT false", " WITH SET false"] if self.version >= 16 else [""]
        return "".join(f"GRANT {group} TO {member}{self.random.choice(options)};\n" for member, group in self.some(pairs, most))

    def server_sql(self):
        statements = "".join(map(self.role_sql, self.roles)) + self.memberships_sql(self.roles, 6) + f"CREATE DATABASE shop OWNER {self.owner};\n"
        subjects = ["SYSTEM", "ROLE ALL", "DATABASE shop", *(f"ROLE {name}{where}" for name in self.roles for where in ("", " IN DATABASE shop"))]
        for subject in self.some(subjects, 4) + self.some(subjects[:3], 2):
            setting = self.setting()
            statements += f"ALTER {subject} SET {setting};\n" * (subject != "SYSTEM" or "." not in setting.split()[0])
        if self.chance(0.4):
            statements += "REVOKE ALL ON DATABASE shop FROM PUBLIC;\n" + "".join(f"GRANT CONNECT ON DATABASE shop TO {name};\n" for name in self.some(self.roles, 6))
        return statements + "SELECT pg_reload_conf();"

    def grantee(self):
        return self.random.choice(self.roles + ["PUBLIC"])

    def grants_sql(self, kind, name, privileges):
        return "".join(f"GRANT {self.random.choice(privileges)} ON {kind} {name} TO {self.grantee()};\n" for _ in range(self.random.randint(0, 4)))

    def declare(self, kind, name, privileges):
        self.objects.append((kind, name))
        owner = self.random.choice(self.roles) if self.chance(0.2) else self.owner
        granted_as = "TABLE" if "VIEW" in kind else kind
        return f"ALTER {kind} {name} OWNER TO {owner};\n" + self.grants_sql(granted_as, name, privileges)

    def policies_sql(self, name):
        if self.chance(0.55):
            return ""
        conditions = [("PERMISSIVE", f"id % 4 = {n}") for n in range(3)] + [("RESTRICTIVE", f"id / 4 % 4 NOT IN (0, {n})") for n in (1, 2)] + [("PERMISSIVE", "true")]
        statements = f"ALTER TABLE {name} ENABLE ROW LEVEL SECURITY" + ", FORCE ROW LEVEL SECURITY" * self.chance(0.3) + ";\n"
        for number, (kind, condition) in enumerate(self.some(conditions, 4)):
            command = self.random.choice(["ALL", "ALL", "SELECT", "UPDATE", "DELETE", "INSERT"])
            statements += f"CREATE POLICY p{number} ON {name} AS {kind} FOR {command} TO {self.grantee()} {'WITH CHECK' if command == 'INSERT' else 'USING'} ({condition});\n"
        return statements

    def table_sql(self, name):
        is_computed, is_partitioned = self.version >= 12 and self.chance(0.5), self.chance(0.35)
        day = "day date GENERATED ALWAYS AS (public.local_day(at)) STORED" if is_computed else "day date"
        statements = f"CREATE TABLE {name} (id int PRIMARY KEY, note {self.text}, at timestamptz, {day}){' PARTITION BY RANGE (id)' * is_partitioned};\n"
        parts = [f"{name}_{n}" for n in range(2 * is_partitioned)]
        statements += "".join(f"CREATE TABLE {part} PARTITION OF {name} FOR VALUES FROM ({16 * n}) TO ({16 * n + 16});\n" for n, part in enumerate(parts))
        statements += f"INSERT INTO {name} (id, note, at) SELECT n, n, '2026-03-01 00:00Z'::timestamptz + n * interval '1 hour' FROM generate_series(0, 31) n;\n"
        statements += f"CREATE INDEX ON {name} (public.local_day(at));\n" * self.chance(0.3)
        for table in [name, *parts]:
            statements += self.declare("TABLE", table, ["SELECT", "SELECT", "SELECT (id)", "UPDATE (note)", "INSERT, UPDATE, DELETE", "ALL"]) + self.policies_sql(table)
        for table in parts or [name]:
            statements += f"CREATE TRIGGER spy BEFORE UPDATE OR DELETE ON {table} FOR EACH ROW EXECUTE PROCEDURE public.spy();\n"
            self.computed += [table] * is_computed
        return statements

    def view_sql(self, name):
        base = self.random.choice([other for kind, other in self.objects if kind in ("TABLE", "VIEW")])
        options = " WITH (security_invoker)" * (self.version >= 15 and self.chance(0.3))
        return f"CREATE VIEW {name}{options} AS SELECT id, note FROM {base};\n" + self.declare("VIEW", name, ["SELECT", "SELECT", "SELECT (id)", "ALL"])

    def database_sql(self):
        """It runs with the owner's settings, or sometimes in another time zone, which leaves generated values that no copy computes."""
        self.text = self.random.choice(["text", "public.citext"])
        statements = f"CREATE EXTENSION citext SCHEMA public; CREATE SCHEMA sales AUTHORIZATION {self.owner};\n" + FUNCTIONS
        statements += "SET timezone = 'Australia/Sydney';\n" * self.chance(0.15)
        statements += self.grants_sql("SCHEMA", "sales", ["USAGE", "USAGE", "CREATE"]) + "GRANT USAGE ON SCHEMA sales TO PUBLIC;\n" * self.chance(0.4)
        for number in range(self.random.randint(1, 3)):
            statements += self.table_sql(f"{self.random.choice(['public', 'sales'])}.t{number}")
        for number in range(self.random.randint(0, 3)):
            statements += self.view_sql(f"{self.random.choice(['public', 'sales'])}.v{number}")
        statements += "CREATE SEQUENCE sales.counter; SELECT setval('sales.counter', 42);\n" + self.declare("SEQUENCE", "sales.counter", ["SELECT", "USAGE", "ALL"])
        statements += f"CREATE FUNCTION sales.f() RETURNS int LANGUAGE sql {'SECURITY DEFINER' * self.chance(0.4)} AS 'SELECT 1';\n"
        statements += "REVOKE ALL ON FUNCTION sales.f FROM PUBLIC;\n" * self.chance(0.5) + self.declare("FUNCTION", "sales.f()", ["EXECUTE"])
        statements += """CREATE MATERIALIZED VIEW public.days AS SELECT n AS id, ('2026-03-01 00:00Z'::timestamptz + n * interval '1 hour')::date - '2026-01-01' AS note
            FROM generate_series(0, 31) n;\n"""
        return statements + self.declare("MATERIALIZED VIEW", "public.days", ["SELECT"])

    def cluster_sql(self):
        """A cluster in use, some of whose roles have the names of the source's."""
        self.existing = ["app", "stranger"] + self.some(["bi", "web", "readers"], 2)
        statements = "CREATE ROLE app LOGIN; CREATE ROLE stranger LOGIN;" + "".join(map(self.role_sql, self.existing[2:])) + self.memberships_sql(self.existing, 2)
        statements += "".join(f"ALTER ROLE {name} SET {self.setting()};\n" for name in self.some(self.existing, 1))
        return statements + """CREATE DATABASE live OWNER app;
            \\connect live
            CREATE TABLE live AS SELECT 1 AS id, '1' AS note; ALTER TABLE live OWNER TO app;
        """ + "".join(f"GRANT SELECT ON live TO {name};" for name in self.some(self.existing + ["PUBLIC"], 2))

    def later_changes_sql(self):
        """What can happen to the roles between a backup and a recovery."""
        changes = [f"ALTER ROLE {name} {change};\n" for name in self.roles for change in ("BYPASSRLS", "NOBYPASSRLS", "NOINHERIT", "RESET ALL", "SET " + self.setting())]
        changes += [f"REVOKE {group} FROM {member};\n" for group in self.roles for member in LOGINS]
        return "".join(self.some(changes, 5)) + self.memberships_sql(self.roles, 2)
