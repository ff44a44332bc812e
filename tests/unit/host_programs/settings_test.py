"""The trial of a configuration and the ways back, on temporary servers. The oracle is a real restart of the server."""

import base64
import http.server
import json
import os
import pathlib
import random
import subprocess
import sys
import threading

import pytest
from conftest import ACCOUNT, BIN, ENVIRONMENT, VERSION, await_true, call

RULES = ["local all all trust"]
VALID = [
    {"timezone": "Europe/Berlin"},
    {"shared_preload_libraries": "pg_stat_statements,auto_explain", "pg_stat_statements.max": "2000"},
    {"session_preload_libraries": "auto_explain"},
    {"log_line_prefix": "%m it's \\ #"},
    {"logging_collector": "on", "log_destination": "csvlog", "log_directory": "logs"},
    {"max_connections": "300", "superuser_reserved_connections": "150"},
    {"statement_timeout": "30s", "idle_in_transaction_session_timeout": "1min"},
    {"default_transaction_isolation": "repeatable read", "search_path": "nowhere"},
    {"default_tablespace": "elsewhere", "wal_compression": "on", "app.tenant": "7"},
    {"max_prepared_transactions": "50", "max_locks_per_transaction": "512"},
]
FATAL = [
    {"timezone": "Europe/Berln"},
    {"lc_monetary": "xx_XX.UTF-8"},
    {"shared_preload_libraries": "pg_stat_monitr"},
    {"session_preload_libraries": "missing"},
    {"local_preload_libraries": "auto_explain"},
    {"unix_socket_group": "nosuchgroup"},
    {"unix_socket_permissions": "0000"},
    {"client_encoding": "MULE_INTERNAL"},
    {"logging_collector": "on", "log_directory": "/proc/logs"},
    {"ssl": "on"},
    {"datestyle": "iso, sql"},
    {"shared_buffers": "8000GB"},
] + [{"superuser_reserved_connections": "1000"}] * (VERSION >= 15)


class FakeEtcd(http.server.BaseHTTPRequestHandler):
    """One key, with the compare-and-swap that the programs use."""

    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        value = base64.b64encode(self.server.text.encode()).decode()
        answer = {"header": {}, "kvs": [{"value": value}]}
        if self.path.endswith("/txn") and request["compare"][0]["value"] == value:
            self.server.text = base64.b64decode(request["success"][0]["request_put"]["value"]).decode()
            answer["succeeded"] = True
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    def log_message(self, *_):
        pass


class Cluster:
    """A server with the files that Patroni keeps. `apply` does what Patroni does with the dynamic configuration."""

    def __init__(self, member, etcd):
        self.member, self.data, self.etcd = member, member.data, etcd
        call("cp", self.data / "postgresql.conf", self.data / "postgresql.base.conf")
        (member.home / "patroni.yml").write_text(json.dumps({
            "postgresql": {"data_dir": str(self.data), "bin_dir": BIN},
            "etcd3": {"hosts": [f"127.0.0.1:{etcd.server_port}"]},
            "restapi": {"listen": "127.0.0.1:1", "authentication": {"username": "a", "password": "b"}}}))
        call("touch", self.data / "patroni.dynamic.json")
        member.sql("CREATE ROLE app LOGIN")
        self.configure({})

    def dynamic(self):
        return json.loads(self.etcd.text)

    def configure(self, parameters, **more):
        self.etcd.text = json.dumps({"postgresql": {"parameters": parameters, "pg_hba": RULES}, **more})
        self.apply()

    def apply(self):
        lines = ["%s = '%s'\n" % (name, value.replace("\\", "\\\\").replace("'", "''")) for name, value in self.dynamic()["postgresql"]["parameters"].items()]
        (self.data / "postgresql.conf").write_text("include 'postgresql.base.conf'\n" + "".join(lines))
        (self.data / "patroni.dynamic.json").write_text(self.etcd.text)

    def reload(self):
        call("pg_ctl", "-D", self.data, "reload")

    def succeeds(self, *argv):
        return subprocess.run(list(map(str, argv)), env=ENVIRONMENT, cwd="/", capture_output=True, timeout=120, **ACCOUNT).returncode == 0

    def accepts_logins(self):
        return self.succeeds("psql", "-XAtw", "-h", self.member.home, "-U", "app", "postgres", "-c", "SELECT 1")

    def works_after_restart(self):
        self.succeeds("pg_ctl", "-D", self.data, "-m", "fast", "-w", "stop")
        return self.succeeds("pg_ctl", "-D", self.data, "-l", self.member.home / "log", "-w", "start") and self.accepts_logins()

    def python(self, *argv, stdin=""):
        home = self.member.home
        return subprocess.run([sys.executable, "-B", *argv], input=stdin, capture_output=True, text=True, cwd="/", timeout=240,
                              env=dict(ENVIRONMENT, PYTHONPATH=str(home.parent), TMPDIR=str(home)), **ACCOUNT)

    def run(self, program, **request):
        home = self.member.home
        order = dict(copy="", bin="", port=5432, live_socket=str(home), cluster="demo", patroni_file=f"{home}/patroni.yml", cache=str(home))
        return self.python("-m", "howdah", "settings." + program, json.dumps(order), stdin=json.dumps(request))

    def trial(self, **request):
        """The verdict and the name of the setting, of each finding."""
        result = self.run("trial", **request)
        assert result.returncode == 0, result.stderr
        assert not list(self.member.home.glob("howdah-trial-*"))
        return [(fields[1], fields[3].split(" = ")[0]) for fields in (line.split("\t") for line in result.stdout.splitlines())]

    def way_back(self, program, **request):
        result = self.run(program, **request)
        assert result.returncode == 0, result.stderr
        report = json.loads(result.stdout.partition("howdah-way-back ")[2] or "{}")
        return {kind: {entry[1]: entry[2] for entry in report.get(kind, [])} for kind in ("restored", "by_hand")}

    def watch(self):
        """What the member check reports. It also records the values that have started."""
        home = self.member.home
        result = self.python("-c", f"""
import json, types
from howdah.member.start_watch import StartWatch
settings = types.SimpleNamespace(cluster="demo", data="{self.data}", port=5432, state_directory="{home}")
watch = StartWatch(settings, "{home}", "{home}/patroni.yml")
watch.run()
watch.run()
print(json.dumps([report for report in watch.reports() if report["program"] == "PostgreSQL"]))""")
        assert result.returncode == 0, result.stderr
        return [{key: value for key, value in report.items() if key not in ("program", "message")} for report in json.loads(result.stdout)]


@pytest.fixture
def cluster(member):
    with http.server.HTTPServer(("127.0.0.1", 0), FakeEtcd) as etcd:
        threading.Thread(target=etcd.serve_forever, args=[0.02]).start()
        try:
            yield Cluster(member, etcd)
        finally:
            etcd.shutdown()


def test_valid_settings_pass_and_leave_the_member_alone(cluster):
    def state():
        return [(cluster.data / name).read_bytes() for name in ("postgresql.conf", "pg_hba.conf", "postmaster.pid")], sorted(os.listdir(cluster.data))

    before, together = state(), {name: value for settings in VALID for name, value in settings.items()}
    assert cluster.trial(set=together) == []
    assert state() == before
    cluster.configure(together)
    assert cluster.works_after_restart()


def test_a_refusal_names_its_setting_and_agrees_with_a_real_restart(cluster):
    generator = random.Random(int(os.environ.get("HOWDAH_SEED", "1")))
    for fatal in FATAL:
        settings = {**generator.choice(VALID), **fatal}
        cluster.configure({})
        findings = cluster.trial(set=settings)
        assert [verdict for verdict, _ in findings] == ["refused"] and findings[0][1] in fatal, (settings, findings)
        cluster.configure(settings)
        assert not cluster.works_after_restart(), settings


def test_a_member_without_data_refuses_the_same_settings(cluster):
    file = cluster.member.home / "patroni.yml"
    file.write_text(json.dumps({"postgresql": {"data_dir": f"{cluster.member.home}/absent", "bin_dir": BIN}}))
    together = {name: value for settings in VALID for name, value in settings.items()}
    assert cluster.trial(is_new=True, set={**together, "default_transaction_read_only": "on"}, hba=RULES) == []
    for fatal in FATAL:
        findings = cluster.trial(is_new=True, set=fatal, hba=RULES)
        if "ssl" in fatal:  # server.crt may come with the base backup
            assert findings == []
            continue
        assert [verdict for verdict, _ in findings] == ["refused"] and findings[0][1] in fatal, (fatal, findings)


def test_postgis_and_preloaded_extensions_get_no_finding(cluster):
    libraries = pathlib.Path(call("pg_config", "--pkglibdir").strip())
    names = [name for name in ("timescaledb", "pg_stat_statements", "postgis-3", "pg_prewarm") if (libraries / f"{name}.so").exists()]
    assert "pg_stat_statements" in names
    assert cluster.trial(set={"shared_preload_libraries": ",".join(names), "timescaledb.max_background_workers": "16"}) == []


def test_rules_are_judged_by_the_server(cluster):
    assert cluster.trial(hba=RULES + ["host all all 192.0.2.0/24 scram-sha-256"]) == []
    assert cluster.trial(hba=RULES + ["host all all 192.0.2.0/24 ldap"]) == [("refused", "the rules of pg_hba.conf")]


def test_huge_pages_are_compared_with_the_host(cluster):
    assert cluster.trial(set={"huge_pages": "on", "huge_page_size": "64kB"})[0][0] == "refused"
    assert cluster.trial(set={"huge_pages": "try"}) == []


def test_settings_that_stop_ordinary_transactions_need_confirmation(cluster):
    for name, value in (("default_transaction_read_only", "on"), ("statement_timeout", "5")):
        assert cluster.trial(set={name: value}) == [("harmful", name)]


def test_a_setting_that_only_a_reload_rejects_needs_confirmation(cluster):
    assert cluster.trial(set={"transaction_isolation": "serializable"}) == [("harmful", "transaction_isolation")]


def test_limits_are_compared_with_the_data(cluster):
    cluster.configure({"max_prepared_transactions": "5"})
    assert cluster.works_after_restart()
    cluster.member.sql("SELECT pg_create_logical_replication_slot('cdc', 'pgoutput'), pg_create_physical_replication_slot('other');")
    cluster.member.sql("BEGIN; CREATE TABLE t (); PREPARE TRANSACTION 'x'")
    assert cluster.trial(set={"wal_level": "replica"}) == [("refused", "wal_level")]
    assert cluster.trial(set={"wal_level": "replica"}, dropped_slots=["cdc"]) == []
    assert cluster.trial(set={"max_replication_slots": "1"}) == [("refused", "max_replication_slots")]
    assert cluster.trial(set={"max_prepared_transactions": "0"}) == [("refused", "max_prepared_transactions")]


@pytest.mark.parametrize("name", ["min_wal_size", "max_wal_size"])
def test_wal_sizes_are_compared_with_the_segment_size(cluster, name):
    cluster.member.stop()
    with open(cluster.data / "postgresql.base.conf", "a") as file:
        file.write("min_wal_size = 32MB\nmax_wal_size = 1GB\n")
    call("pg_resetwal", "--wal-segsize=16", cluster.data)
    cluster.member.start()
    assert cluster.trial(set={name: "32MB"}) == []
    assert cluster.trial(set={name: "31MB"}) == [("refused", name)]
    cluster.configure({name: "31MB"})
    assert not cluster.works_after_restart()


def test_a_parameter_of_a_minor_release_is_judged(cluster):
    """Patroni writes a parameter that `postgres --describe-config` hides only from the release that introduced it."""
    version, modules = cluster.member.sql("SHOW server_version_num"), cluster.member.home.parent / "patroni/postgresql"
    modules.mkdir(parents=True)
    (modules / "config.py").write_text("class ConfigHandler:\n    CMDLINE_OPTIONS = {}\n")
    (modules / "validator.py").write_text(f"def transform_postgresql_parameter_value(version, name, value):\n    return value if version >= {version} else None\n")
    # Patroni's modules run without the environment of the trial.
    result = cluster.python("-c", f"""
from howdah.server.member import MEMBER
from howdah.settings import scratch, trial
scratch.ENVIRONMENT["PYTHONPATH"] = "{modules.parents[1]}"
trial.PLACES.__dict__.update(cluster="demo", patroni_file="{cluster.member.home}/patroni.yml", cache="{cluster.member.home}")
MEMBER.__dict__.update(port=5432, live_socket="{cluster.member.home}")
for value in ("view", "views"):
    print([verdict.kind for verdict in trial.verdicts_of(trial.PLACES.member(), dict(set=dict(restrict_nonsystem_relation_kind=value)))])""")
    assert result.stdout.splitlines() == ["[]", "['refused']"], result.stderr


def test_connection_limits_leave_room_for_clients(cluster):
    assert cluster.trial(set={"superuser_reserved_connections": "99"}) == [("refused", "superuser_reserved_connections")]
    argv = ["psql", "-Xq", "-h", str(cluster.member.home), "postgres"]
    clients = [subprocess.Popen(argv, stdin=subprocess.PIPE, env=ENVIRONMENT, cwd="/", **ACCOUNT) for _ in range(8)]
    try:
        cluster.member.await_value("SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend'", "9")
        assert cluster.trial(set={"superuser_reserved_connections": "94"}) == [("harmful", "superuser_reserved_connections")]
        assert cluster.trial(set={"max_connections": "25"}) == []
    finally:
        for client in clients:
            client.communicate(b"")


def test_an_existing_failure_is_a_warning_hides_no_new_one_and_blocks_no_repair(cluster):
    cluster.configure({"lc_monetary": "xx_XX", "timezone": "Mars/Base"})
    assert sorted(cluster.trial(set={"work_mem": "8MB"})) == [("existing", "lc_monetary"), ("existing", "timezone")]
    assert ("refused", "shared_preload_libraries") in cluster.trial(set={"shared_preload_libraries": "missing"})
    assert cluster.trial(unset=["lc_monetary=xx_XX"]) == [("existing", "timezone")]
    assert cluster.trial(set={"timezone": "UTC"}) == [("existing", "lc_monetary")]
    assert cluster.trial(set={"timezone": "UTC"}, unset=["lc_monetary=xx_XX"]) == []


def test_a_trial_that_cannot_run_is_a_warning(cluster):
    (cluster.member.home / "patroni.yml").write_text(json.dumps({"postgresql": {"data_dir": str(cluster.data), "bin_dir": "/nowhere"}}))
    assert cluster.trial(set={"timezone": "Mars/Base"}, is_step=True) == [("skipped", "")]


def test_as_a_step_a_refusal_is_an_error(cluster):
    assert cluster.run("trial", set={"timezone": "Mars/Base"}, is_step=True).stderr.startswith("howdah-error setting-refused ")
    assert cluster.run("trial", set={"statement_timeout": "5"}, is_step=True).stderr.startswith("howdah-error setting-harmful ")


def test_pgbackrest_judges_its_file(cluster):
    text = "[global]\ncompress-type=gz\nprocess-max=%d\n"
    assert cluster.trial(pgbackrest=text % 2) == []
    assert cluster.trial(pgbackrest=text % 2000) == [("refused", "")]


def test_the_member_check_reports_what_was_changed_by_hand(cluster):
    cluster.configure({"timezone": "Europe/Berlin"})
    assert cluster.works_after_restart() and cluster.watch() == []
    cluster.configure({"timezone": "Europe/Berln"})
    assert cluster.watch() == [{"source": "cluster", "name": "timezone", "value": "Europe/Berln", "started": "Europe/Berlin"}]
    cluster.configure({"timezone": "Europe/Berlin"})
    cluster.member.sql("ALTER SYSTEM SET shared_preload_libraries = missing")
    assert cluster.watch() == [{"source": "system", "name": "shared_preload_libraries", "value": "missing", "started": ""}]
    assert cluster.way_back("take_back") == {"restored": {"shared_preload_libraries": None}, "by_hand": {}}
    assert cluster.watch() == []
    os.chmod(cluster.data, 0o777)
    assert cluster.watch() == [{}]
    os.chmod(cluster.data, 0o700)
    with open(cluster.data / "postgresql.base.conf", "a") as file:
        file.write("not a setting\n")
    assert cluster.watch() == [{"source": "file"}]
    assert not cluster.works_after_restart()


def test_a_pending_value_is_not_recorded_as_one_that_started(cluster):
    cluster.configure({"shared_buffers": "16MB"})
    assert cluster.works_after_restart()
    cluster.configure({"shared_buffers": "32MB"})
    assert cluster.watch() == []
    cluster.configure({"shared_buffers": "8000GB"})
    assert cluster.watch()[0]["started"] == "16MB"


def test_after_a_failed_restart_only_deployed_values_are_restored(cluster):
    assert cluster.watch() == []
    cluster.configure({"shared_preload_libraries": "missing", "work_mem": "8MB"})
    assert cluster.way_back("take_back", after_restart=True, deployed=[]) == {"restored": {}, "by_hand": {}}
    assert not cluster.works_after_restart()
    assert cluster.way_back("take_back", after_restart=True, deployed=[]) == {"restored": {}, "by_hand": {"shared_preload_libraries": None}}
    assert "shared_preload_libraries" in cluster.dynamic()["postgresql"]["parameters"]

    def patroni():
        await_true(lambda: "missing" not in cluster.etcd.text)
        cluster.apply()
        cluster.member.start()

    restarter = threading.Thread(target=patroni)
    restarter.start()
    result = cluster.way_back("take_back", after_restart=True, deployed=["shared_preload_libraries=missing"])
    restarter.join()
    assert result == {"restored": {"shared_preload_libraries": None}, "by_hand": {}}
    assert cluster.dynamic()["postgresql"]["parameters"] == {"work_mem": "8MB"} and cluster.accepts_logins()


def test_a_server_that_accepts_no_login_is_repaired_without_a_restart(cluster):
    pid = (cluster.data / "postmaster.pid").read_text().split()[0]
    cluster.configure({"session_preload_libraries": "missing", "work_mem": "8MB"}, ttl=30)
    cluster.reload()
    await_true(lambda: not cluster.accepts_logins())
    request = dict(set={"unknown_to_the_server": "1"}, unset=["session_preload_libraries=missing", "work_mem=4MB"], wait=30, may_stop=True)
    cluster.way_back("apply", **request)
    assert cluster.accepts_logins() and (cluster.data / "postmaster.pid").read_text().split()[0] == pid
    assert cluster.dynamic() == {"ttl": 30, "postgresql": {"parameters": {"work_mem": "8MB", "unknown_to_the_server": "1"}, "pg_hba": RULES}}


def test_settings_with_which_patroni_cannot_read_pg_settings_are_refused_and_repaired(cluster):
    def reads_settings():
        return cluster.succeeds("psql", "-h", cluster.member.home, "-U", "postgres", "-c", "SELECT count(*) FROM pg_settings")

    settings = {"work_mem": "64kB", "temp_file_limit": "0"}
    assert cluster.trial(set=settings) == [("refused", "temp_file_limit")]
    assert cluster.trial(set={"temp_file_limit": "0"}) == cluster.trial(set={"work_mem": "64kB"}) == []
    cluster.configure(settings)
    cluster.reload()
    await_true(lambda: not reads_settings())
    cluster.way_back("apply", unset=["temp_file_limit=0"], wait=30)
    assert reads_settings()


def test_a_value_that_patroni_writes_again_is_removed_again(cluster):
    cluster.configure({"session_preload_libraries": "missing"})
    harmful = [(cluster.data / "postgresql.conf").read_text()]
    (cluster.data / "patroni.dynamic.json").write_text(json.dumps({"postgresql": {"parameters": {}, "pg_hba": RULES}}))
    cluster.reload()
    await_true(lambda: not cluster.accepts_logins())

    class Patroni(FakeEtcd):
        """It is still applying the change, so its first reload uses the harmful value."""

        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            self.wfile.write(b'{"state": "running"}')

        def do_POST(self):
            if harmful:
                (cluster.data / "postgresql.conf").write_text(harmful.pop())
                cluster.reload()
                await_true(lambda: not cluster.accepts_logins())
            self.do_GET()

    with http.server.HTTPServer(("127.0.0.1", 0), Patroni) as api:
        threading.Thread(target=api.serve_forever, args=[0.02]).start()
        file = cluster.member.home / "patroni.yml"
        file.write_text(file.read_text().replace('127.0.0.1:1"', f'127.0.0.1:{api.server_port}"'))
        try:
            cluster.way_back("apply", unset=["session_preload_libraries=missing"], wait=30)
        finally:
            api.shutdown()
    assert not harmful and cluster.accepts_logins()


@pytest.mark.parametrize("is_running", [True, False])
def test_a_slot_is_removed_from_the_configuration_and_dropped(cluster, is_running):
    cluster.configure({}, slots={"cdc": {"type": "logical"}, "kept": {"type": "logical"}})
    cluster.member.sql("SELECT pg_create_logical_replication_slot(name, 'pgoutput') FROM unnest('{cdc,kept}'::text[]) AS name")
    if not is_running:
        cluster.member.stop()
    assert cluster.run("drop_slots", slots=["cdc"], wait=5).returncode == 0
    assert list(cluster.dynamic()["slots"]) == ["kept"]
    assert cluster.works_after_restart() and cluster.member.sql("SELECT slot_name FROM pg_replication_slots") == "kept"
