#include "tests/unit/plan/simulation.h"

#include "core/plan/context.h"
#include "core/platform/platform.h"
#include "core/tools/host_script.h"
#include "tests/unit/plan/simulated_config.h"
#include "tests/unit/plan/simulated_firewall.h"
#include "tests/unit/plan/simulated_metrics.h"
#include "tests/unit/plan/simulated_pooler.h"
#include "tests/unit/plan/simulated_users.h"

#include <gtest/gtest.h>

#include <QJsonDocument>
#include <QRegularExpression>

namespace howdah::test {

namespace {

const auto systemIdentifier = QStringLiteral("7711140114283767723");

bool isInSession(const Command &command)
{
    return command.argv().join(' ').contains(hostScript("in_maintenance_session.sh"));
}

/// False if the script is another one.
bool preparesHost(HostFacts &host, const QString &shown, const QStringList &args, const QByteArray &input)
{
    if (shown.contains(QLatin1String("modprobe softdog"))) {
        host.files[args.first()] = directoryOf(args[1], "root", 0600, true);
        host.files[args.first()].kind = FileKind::Other;
    } else if (shown.contains(QLatin1String("journalctl --flush"))) {
        host.files[args.first()] = directoryOf("root", "systemd-journal", 02755, false);
    } else if (shown.contains(QLatin1String("vm.nr_overcommit_hugepages"))) {
        EXPECT_FALSE(host.container);
    } else if (shown.startsWith(QLatin1String("date +%s >"))) {
        host.files[args.first()].kind = FileKind::File;
    } else if (shown.contains(QLatin1String("until PostgreSQL presents"))) {
        EXPECT_EQ(host.file(args.value(2)).kind, FileKind::File);
    } else if (shown.startsWith(QLatin1String("cp --parents"))) {
        EXPECT_EQ(host.file(args.last()).kind, FileKind::File);
    } else if (shown.endsWith(QLatin1String("grep -m 1 Reloading")) || shown.contains(u"--kill-whom=main")) {
        EXPECT_TRUE(host.patroni) << "there is no Patroni to reload";
    } else if (std::ranges::any_of(args, [](const QString &word) { return word.startsWith(u"settings."); })) {
        const bool isNew = input.contains("\"is_new\":true");
        EXPECT_TRUE(isNew || !host.control.isEmpty()) << "these programs need a member with data";
    } else if (shown.startsWith(QLatin1String("dnf config-manager"))) {
        EXPECT_FALSE(host.installed.contains("postgis3_17"));
    } else if (shown.contains(QLatin1String("chcon "))) {
        EXPECT_NE(host.mountAt(args.first()), nullptr) << "the label would land below the mount";
    } else if (shown.contains(QLatin1String("howdah-kept")) || shown.startsWith(QLatin1String("stop watching"))) {
        EXPECT_FALSE(host.control.isEmpty()) << "without data, nothing names a library";
    } else if (shown.contains(QLatin1String("RequiresMountsFor"))) {
        EXPECT_TRUE(host.control.contains(args.first())) << "there are no links to read yet";
    } else if (shown.contains(QLatin1String("/proc/net/tcp"))) {
        EXPECT_TRUE(host.isListening(args.first().toInt()));
    } else {
        return false;
    }
    return true;
}

void haproxyListens(HostFacts &host, const Project &project)
{
    for (const int port : {project.haproxy.primaryPort, project.haproxy.replicaPort}) {
        if (!host.isListening(port))
            host.listeners.push_back({"0.0.0.0", port, "haproxy"});
    }
}

} // namespace

FileFact directoryOf(const QString &owner, const QString &group, int mode, bool empty)
{
    FileFact fact;
    fact.kind = FileKind::Directory;
    fact.owner = owner;
    fact.group = group;
    fact.mode = mode;
    fact.empty = empty;
    return fact;
}

Simulation::Simulation(const Project &wanted, Release release) : Simulation(wanted, bareFacts(wanted, release)) {}

Simulation::Simulation(Project wanted, ClusterFacts found)
    : project(std::move(wanted)), facts(std::move(found)), inputs(markedInputs(project))
{}

void Simulation::run(const std::function<bool(const Step &)> &chosen)
{
    run(plan(), chosen);
}

void Simulation::run(const Plan &whole, const std::function<bool(const Step &)> &chosen)
{
    for (const Error &error : whole.blocked)
        ADD_FAILURE() << describe(error).toStdString();
    for (const Step &step : whole.steps) {
        if (!chosen(step))
            continue;
        for (const Change &change : step.changes) {
            for (const Command &command : change.commands)
                carryOut(step, command);
        }
    }
}

void Simulation::switchover(const QString &leader)
{
    for (const Host *host : project.withRole(Role::Postgres)) {
        facts[host->name].patroni =
            QJsonObject{{"state", "running"}, {"role", host->name == leader ? "primary" : "replica"}};
        facts[host->name].postgres.found()->inRecovery = host->name != leader;
    }
}

void Simulation::carryOut(const Step &step, const Command &command)
{
    const QStringList argv = command.argv();
    if (simulateUsers(facts, command) || step.id.endsWith(u"/versions"))
        return;
    if (argv.contains(u"settings.drop_slots")) {
        for (const QJsonValue slot : QJsonDocument::fromJson(command.input())["slots"].toArray())
            setConfig({{"slots", QJsonObject{{slot.toString(), QJsonValue::Null}}}});
    }
    if ((argv.first() == QLatin1String("sh") || argv.first() == QLatin1String("bash")) && !isInSession(command))
        runScript(step, command);
    else
        runProgram(step, command);
}

bool Simulation::usesRepository(const Step &step, const Command &command, const QStringList &args)
{
    HostFacts &host = facts[step.host];
    const QString shown = command.display();
    if (shown.endsWith(QLatin1String("(with a temporary configuration)"))) {
        EXPECT_TRUE(command.hasInput());
    } else if (command.argv().contains(hostScript("shared_marker.sh"))
               || command.argv().contains(hostScript("keep_former_cipher.sh"))) {
        EXPECT_TRUE(host.installed.contains("pgbackrest")) << "the user postgres may not exist yet";
    } else if (shown.contains(QLatin1String(" stanza-create ("))) {
        pgbackrest(shown.section(" (", 0, 0).split(' '));
    } else if (shown.startsWith(QLatin1String("pgbackrest repo-ls"))) {
        EXPECT_FALSE(host.patroni) << "too late: the cluster is made";
    } else if (shown.endsWith(QLatin1String("/archive.info"))) {
        EXPECT_TRUE(host.backupInfo || !host.patroni) << step.id.toStdString() << ": there is no stanza to read";
    } else if (shown.startsWith(QLatin1String("poll SHOW archive_command"))) {
        EXPECT_TRUE(host.patroniConfig->value("postgresql")["parameters"]["archive_command"].toString().contains(
            "/pgbackrest-wal "));
    } else if (shown.contains(QLatin1String(".from-backup restore"))) {
        EXPECT_EQ(command.mode(), CommandMode::Detached);
    } else if (shown.startsWith(QLatin1String("mv ")) && args.first().endsWith(QLatin1String(".from-backup"))) {
        EXPECT_FALSE(host.control.contains(args.last())) << "it would replace data";
    } else if (shown.endsWith(QLatin1String("to archive the new timeline"))) {
        restore(host, args);
    } else {
        return false;
    }
    return true;
}

void Simulation::runScript(const Step &step, const Command &command)
{
    HostFacts &host = facts[step.host];
    const QStringList argv = command.argv();
    const QStringList args = argv.mid(argv.indexOf("howdah") + 1);
    const QString shown = command.display();
    // What a first deployment runs is known in any language: the gallery has it in German.
    static const QRegularExpression ownerAndMode(R"( \(\S+:\S+, 0\d{3}, )");
    static const QRegularExpression restApi("REST.API");
    if (shown.contains(ownerAndMode)) {
        writeFiles(host, command);
    } else if (shown.startsWith(QLatin1String("install -d -o")) && argv.contains(hostScript("make_directory.sh"))) {
        host.files.insert(args.last(), directoryOf(args[0].section(':', 0, 0), args[0].section(':', 1),
                                                   args[1].toInt(nullptr, 8), host.file(args.last()).empty));
    } else if (shown.contains(QLatin1String("/var/lib/howdah/originals"))) {
        EXPECT_EQ(command.user(), "root") << "nobody else can write there";
    } else if (shown.contains(QLatin1String("apt-get install"))) {
        EXPECT_EQ(command.mode(), CommandMode::Detached);
        aptInstall(host, shown, args);
    } else if (shown.contains(QLatin1String("apt-get full-upgrade"))) {
        host.upgradable = 0;
        host.rebootRequired = true;
    } else if (shown.startsWith(QLatin1String("dnf -y "))) {
        dnf(host, args);
    } else if (shown.startsWith(QLatin1String("ln -s /opt/vendor/"))) {
        for (const QString &program : args.mid(1))
            host.files["/usr/bin/" + program].kind = FileKind::Link;
    } else if (command.mode() == CommandMode::Reboot) {
        host.rebootRequired = false;
    } else if (shown.contains(QLatin1String("mkfs."))) {
        format(host, args);
    } else if (shown.contains(QLatin1String("\nmount /"))) {
        mount(host, args);
    } else if (shown.contains(QLatin1String("etcdctl endpoint health"))) {
        etcdServes(host);
    } else if (shown.startsWith(QLatin1String("etcdctl member ")) || shown.startsWith(QLatin1String("start etcd once"))
               || shown.contains(QLatin1String("/member "))) {
        changeVoters(step, shown, args);
    } else if (shown.startsWith(QLatin1String("pg_ctlcluster"))) {
        host.packagedClusters.front().runs = false;
        host.listeners.clear();
    } else if (shown.startsWith(QLatin1String("firewall-cmd --reload"))) {
        reloadFirewalld(host, args.first());
    } else if (shown.startsWith(QLatin1String("systemctl reload haproxy"))) {
        systemctl(host, shown.split(' ').mid(1));
    } else if (shown.contains(restApi)) {
        memberRuns(*project.findHost(step.host));
    } else if (!usesRepository(step, command, args) && !preparesHost(host, shown, args, command.input())
               && !simulatePooler(host, command) && !simulateMetrics(host, command)) {
        ADD_FAILURE() << step.id.toStdString() << ": a script that is not simulated:\n" << shown.toStdString();
    }
}

void Simulation::aptInstall(HostFacts &host, const QString &shown, const QStringList &args) const
{
    for (const QString &name : args)
        host.installed.insert(name, simulatedVersion(name));
    if (const Result<Platform> platform = platformFor(project, host.os);
        platform && platform->source == PackageSource::Distribution && args.contains("patroni")
        && platform->ownVersions.contains(Component::Patroni))
        host.installed.insert("patroni", platform->ownVersions.value(Component::Patroni).toString());
    if (shown.contains(QRegularExpression("postgresql-\\d")))
        host.installed.insert("postgresql-common", "1.0");
}

void Simulation::runProgram(const Step &step, const Command &command)
{
    HostFacts &host = facts[step.host];
    const QStringList all = command.argv();
    const QStringList argv = all.mid(isInSession(command)    ? all.lastIndexOf("howdah") + 2
                                     : all.first() == u"env" ? 2
                                                             : 0);
    const QString &program = argv.first();
    if (program == QLatin1String("install"))
        makeDirectory(host, command);
    else if (program == QLatin1String("systemctl"))
        systemctl(host, argv.mid(1));
    else if (program == QLatin1String("dnf"))
        dnf(host, argv);
    else if (program == QLatin1String("setsebool"))
        host.haproxyIsConfined = false;
    else if (program == QLatin1String("ufw"))
        runUfw(host, argv);
    else if (program.startsWith(QLatin1String("/usr/local/lib/howdah/firewall_")))
        runNftablesScript(host, program);
    else if (program == QLatin1String("rm"))
        host.files.removeIf([&](const auto &file) { return argv.contains(file.key()); });
    else if (program == QLatin1String("haproxy"))
        EXPECT_TRUE(argv.contains("-c")) << "only to check the configuration";
    else if (program.endsWith(QLatin1String("/site-control")))
        EXPECT_TRUE(argv.contains("check")) << "only to check the other site";
    else if (program == QLatin1String("pgbackrest"))
        pgbackrest(argv);
    else if (program.endsWith(QLatin1String("/run-backup")))
        pgbackrest(argv.mid(2));
    else if (program.endsWith(QLatin1String("/psql")))
        psql(argv, command.input());
    else if (argv.contains("patronictl"))
        setConfig(yamlObject(command.input()));
    else if (!simulateMetrics(host, command))
        ADD_FAILURE() << step.id.toStdString()
                      << ": a program that is not simulated: " << command.display().toStdString();
}

void Simulation::dnf(HostFacts &host, const QStringList &argv)
{
    if (argv.contains("module"))
        host.files["/etc/dnf/modules.d/postgresql.module"].content = Secret(QByteArray("state=disabled\n"));
    else if (argv.contains("upgrade"))
        host.upgradable = 0;
    for (const QString &name : argv.mid(argv.indexOf("--") + 1)) {
        if (argv.contains("install"))
            host.installed.insert(name, simulatedVersion(name));
    }
}

void Simulation::writeFiles(HostFacts &host, const Command &command)
{
    const QStringList argv = command.argv();
    const QStringList args = argv.mid(argv.indexOf("howdah") + 1);
    QByteArray stream = command.input();
    for (qsizetype i = 0; i + 4 < args.size(); i += 5) {
        const qsizetype size = args[i + 3].toLongLong();
        FileFact file;
        file.kind = FileKind::File;
        file.owner = args[i + 1].section(':', 0, 0);
        file.group = args[i + 1].section(':', 1);
        file.mode = args[i + 2].toInt(nullptr, 8);
        file.size = size;
        file.empty = size == 0;
        file.content = Secret(stream.left(size));
        stream = stream.mid(size);
        host.files.insert(args[i], file);
        for (PackagedCluster &cluster : host.packagedClusters) {
            if (cluster.startFile() == args[i])
                cluster.start = file.content->reveal().contains("\nmanual") ? "manual" : "auto";
        }
    }
    EXPECT_TRUE(stream.isEmpty());
}

void Simulation::makeDirectory(HostFacts &host, const Command &command)
{
    const QStringList argv = command.argv();
    const QString owner = argv.contains("-o") ? argv[argv.indexOf("-o") + 1] : command.user();
    const QString group = argv.contains("-g") ? argv[argv.indexOf("-g") + 1] : owner;
    const int mode = argv[argv.indexOf("-m") + 1].toInt(nullptr, 8);
    if (argv.contains("-d")) {
        host.files.insert(argv.last(), directoryOf(owner, group, mode, host.file(argv.last()).empty));
        return;
    }
    FileFact file = directoryOf(owner, group, mode, true);
    file.kind = FileKind::File;
    file.content = Secret(QByteArray());
    host.files.insert(argv.last(), file);
}

void Simulation::systemctl(HostFacts &host, const QStringList &words)
{
    if (words.first() == QLatin1String("daemon-reload") || words.first() == QLatin1String("enable")) {
        for (UnitFact &unit : host.units)
            unit.needsReload = false;
    }
    for (const QString &word : words.mid(1)) {
        if (!word.startsWith('-'))
            changeUnit(host, words.first(), word);
    }
}

void Simulation::changeUnit(HostFacts &host, const QString &verb, const QString &name)
{
    UnitFact &unit = host.units[name];
    unit.load = "loaded";
    if (name.startsWith(QLatin1String("haproxy"))
        && (verb.startsWith(QLatin1String("reload")) || verb == QLatin1String("start")))
        haproxyListens(host, project);
    if (verb == QLatin1String("enable")) {
        unit.enabled = "enabled";
    } else if (verb.endsWith(QLatin1String("start"))) {
        unit.active = "active";
        if (name == QLatin1String("systemd-timesyncd.service") || name == QLatin1String("chronyd.service"))
            host.timeService = name;
        if (name == project.etcdUnit())
            startEtcd(host);
    } else if (verb == QLatin1String("disable")) {
        unit.enabled = "disabled";
        unit.active = "inactive";
        if (name == project.etcdUnit()) {
            host.etcdHealth.reset();
            host.etcdMembers.reset();
        }
    } else {
        EXPECT_TRUE(verb == QLatin1String("reload") || verb == QLatin1String("reset-failed")) << verb.toStdString();
    }
}

void Simulation::format(HostFacts &host, const QStringList &args)
{
    for (BlockDevice &device : host.devices) {
        if (&device != host.device(args[0]))
            continue;
        EXPECT_TRUE(device.mountPoints.isEmpty()) << device.path.toStdString() << " is formatted while it is mounted";
        device.signature = args[1];
        device.uuid = args[2];
        device.children.clear();
    }
}

void Simulation::mount(HostFacts &host, const QStringList &args)
{
    const QString fstab = QString::fromUtf8(contentIn(host, "/etc/fstab"));
    for (BlockDevice &device : host.devices) {
        if (device.uuid.isEmpty() || !fstab.contains("UUID=" + device.uuid + ' ' + args[0] + ' '))
            continue;
        device.mountPoints << args[0];
        host.mounts.push_back({device.path, args[0], device.signature, "rw", device.size, device.size});
        host.files.insert(args[0], directoryOf(args[1], args[1], 0755, true));
        return;
    }
    ADD_FAILURE() << args[0].toStdString() << " stands in no line of fstab:\n" << fstab.toStdString();
}

void Simulation::memberRuns(const Host &host)
{
    HostFacts &found = facts[host.name];
    EXPECT_EQ(found.unit("patroni_" + project.cluster + ".service").active, QStringLiteral("active"));
    const QJsonObject config = yamlObject(contentIn(found, "/etc/patroni_" + project.cluster + ".yml"));
    QString leader;
    QJsonObject dynamic = config["bootstrap"]["dcs"].toObject();
    for (const HostFacts &other : facts) {
        if (!other.patroni || other.host == host.name)
            continue;
        if (other.patroni->value("role").toString() == QLatin1String("primary"))
            leader = other.host;
        if (other.patroniConfig)
            dynamic = *other.patroniConfig;
    }
    const QString data = config["postgresql"]["data_dir"].toString();
    ControlData control;
    control.systemIdentifier = systemIdentifier;
    control.state = "in production";
    static const QRegularExpression version("[0-9]+");
    control.majorVersion = version.match(config["postgresql"]["bin_dir"].toString()).captured().toInt();
    control.timeline = "1";
    control.checkpointLocation = "0/3000060";
    found.control.insert(data, control);
    found.files.insert(data, directoryOf("postgres", "postgres", 0700, false));
    found.files[data.section('/', 0, -2)].empty = false;
    const bool leads = leader.isEmpty();
    found.patroni = QJsonObject{{"state", "running"}, {"role", leads ? "primary" : "replica"}};
    found.patroniConfig = dynamic;
    found.listeners.push_back({"0.0.0.0", project.postgres.port, "postgres"});
    PostgresFacts server;
    server.inRecovery = !leads;
    server.roles = QStringList{"postgres", "replicator", "rewinder"};
    server.databases = {{"postgres", "postgres", QStringList{"plpgsql"}}};
    if (const PostgresFacts *restarted = found.postgres.found())
        server.databases = restarted->databases;
    for (const QJsonValue account : config["postgresql"]["authentication"].toObject())
        server.passwords.insert(account["username"].toString(),
                                storedPassword(Secret(account["password"].toString()), "of the server"));
    found.postgres = leads ? server : facts[leader].postgres;
    if (!leads)
        std::tie(found.backupInfo, found.secondBackupInfo) =
            std::tie(facts[leader].backupInfo, facts[leader].secondBackupInfo);
}

void Simulation::restore(HostFacts &host, const QStringList &args)
{
    const QJsonObject order = QJsonDocument::fromJson(args.last().toUtf8()).object();
    ControlData control;
    control.systemIdentifier = systemIdentifier;
    control.state = "shut down";
    control.majorVersion = order["bin"].toString().section('/', 4, 4).toInt();
    control.timeline = "4";
    control.checkpointLocation = "1/9000060";
    host.control.insert(order["copy"].toString(), control);
    host.files.insert(order["copy"].toString(), directoryOf("postgres", "postgres", 0700, false));
}

void Simulation::setConfig(const QJsonObject &config)
{
    for (HostFacts &host : facts) {
        if (host.patroniConfig)
            host.patroniConfig = merged(*host.patroniConfig, config);
    }
}

void Simulation::pgbackrest(const QStringList &argv)
{
    const auto update = [&](std::optional<QJsonArray> &info, bool getsBackup) {
        QJsonObject stanza = info && !info->isEmpty() ? info->first().toObject() : QJsonObject();
        stanza.insert("name", argv[1].section('=', 1));
        if (getsBackup && argv.last() == QLatin1String("backup"))
            stanza.insert("backup", QJsonArray{QJsonObject{{"type", "full"}, {"label", "20261122-010000F"}}});
        stanza.insert("status", QJsonObject{{"code", stanza.contains("backup") ? 0 : 2}});
        info = QJsonArray{stanza};
    };
    for (HostFacts &host : facts) {
        if (!host.patroni)
            continue;
        update(host.backupInfo, !argv.contains("--repo=2"));
        if (project.backup.second.type != RepositoryType::None)
            update(host.secondBackupInfo, argv.contains("--repo=2"));
    }
}

} // namespace howdah::test
