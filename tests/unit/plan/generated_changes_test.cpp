// The series of the lab scenario `changes`, applied to simulated hosts; HOWDAH_SERIES sets how many. And an edit of every field.

#include "core/project/clone/clone_source.h"
#include "core/project/file/project_file.h"
#include "core/project/file/project_schema.h"
#include "core/project/required_secrets.h"
#include "core/project/site/peer_site.h"
#include "core/project/tls_names.h"
#include "core/project/validation.h"
#include "tests/support/local_script.h"
#include "tests/support/source_path.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/recorded_cluster.h"

#include <gtest/gtest.h>

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>

#include <algorithm>
#include <map>

namespace howdah::test::generated_changes_test {
namespace {

constexpr int editsPerSeries = 25;

QByteArray runTool(const QString &tool, const QStringList &arguments, const QByteArray &input)
{
    QProcess python;
    python.start("python3", QStringList{"-B", sourcePath("/tests/lab/changes/" + tool)} + arguments);
    python.write(input);
    python.closeWriteChannel();
    EXPECT_TRUE(python.waitForFinished(-1) && python.exitCode() == 0) << python.readAllStandardError().toStdString();
    return python.readAllStandardOutput();
}

QStringList generatedEdits(int seed)
{
    const QByteArray series = runTool("series.py",
                                      {"full", QString::number(seed), QString::number(editsPerSeries), "/dev/stdin",
                                       sourcePath("/tests/cases/changes/pg_settings.json")},
                                      QJsonDocument(projectSchema()).toJson());
    QStringList edits;
    for (const QString &line : QString::fromUtf8(series).replace("$net", "10.1.0").split('\n')) {
        if (line.startsWith("edit "))
            edits << line.mid(5);
    }
    return edits;
}

/// What a deployment has written or started, without the records, the programs and the time service, which can stay.
QMap<QString, QByteArray> stateOf(const Simulation &cluster)
{
    QMap<QString, QByteArray> state;
    for (const HostFacts &host : cluster.facts) {
        for (auto file = host.files.begin(); file != host.files.end(); ++file) {
            if (file->content && file.key().startsWith("/etc/") && !file.key().endsWith("/access.json"))
                state.insert(host.host + ' ' + file.key(), file->content->reveal());
        }
        for (auto unit = host.units.begin(); unit != host.units.end(); ++unit) {
            if ((unit->active == "active" || unit->enabled == "enabled") && unit.key() != "systemd-timesyncd.service")
                state.insert(host.host + ' ' + unit.key(), (unit->enabled + ' ' + unit->active).toUtf8());
        }
        if (std::optional<QJsonObject> config = host.patroniConfig) {
            config->insert("slots", config->value("slots").toObject()); // which stays, empty, after the last slot
            state.insert("dynamic configuration", QJsonDocument(*config).toJson());
        }
    }
    return state;
}

Result<Project> validProject(const QByteArray &text)
{
    Result<Project> project = parseProject(text, "generated.howdah");
    for (const Finding &finding : project ? validate(*project) : std::vector<Finding>()) {
        if (finding.severity == Severity::Problem)
            return fail(ErrorKind::Blocked, finding.text);
    }
    return project;
}

/// With the secrets that come from another cluster.
Simulation simulationOf(const Project &project, const ClusterFacts &facts)
{
    Simulation cluster(project, facts);
    std::vector<Repository> others = peerRepositories(project);
    if (!others.empty())
        cluster.inputs.secrets.insert(secret_name::peerAuthority, Secret(QByteArray("certificate of their CA\n")));
    others.push_back(sourceRepository(project));
    for (const Repository &repository : others) {
        for (const RequiredSecret &secret : repositorySecrets(repository, true))
            cluster.inputs.secrets.insert(secret.name, Secret(secretMarker + secret.name));
    }
    return cluster;
}

/// False if the project is refused.
bool deploy(Simulation &cluster, const QByteArray &text)
{
    const Result<Project> project = validProject(text);
    if (!project)
        return false;
    Simulation next = simulationOf(*project, cluster.facts);
    const Plan plan = next.plan();
    if (!plan.blocked.empty())
        return false;
    next.run(plan);
    recordAs(next, "dba");
    for (const Host *member : project->withRole(Role::Postgres))
        next.facts[member->name].settings.emplace(); // no database needs a preloaded library
    EXPECT_EQ(textOf(next.plan()).toStdString(), textOf(Plan()).toStdString());
    cluster = next;
    return true;
}

Simulation newCluster(const QByteArray &text)
{
    Simulation cluster(parseProject(text, "generated.howdah").value());
    EXPECT_TRUE(deploy(cluster, text))
        << textOf({{}, simulationOf(cluster.project, cluster.facts).plan().blocked}).toStdString();
    return cluster;
}

class GeneratedChanges : public testing::TestWithParam<int> {};

TEST_P(GeneratedChanges, LeaveWhatANewClusterWouldHave)
{
    const QString first = sourcePath("/tests/cases/changes/first.howdah");
    QByteArray text = contentOf(first);
    Simulation cluster = newCluster(text);
    QStringList accepted;
    for (const QString &edit : generatedEdits(GetParam())) {
        SCOPED_TRACE(edit.toStdString());
        if (const QByteArray edited = runTool("edit.py", {first, "/dev/stdin", edit}, text); deploy(cluster, edited)) {
            text = edited;
            accepted << edit;
        }
    }
    ASSERT_GT(accepted.size(), editsPerSeries / 3);
    SCOPED_TRACE(accepted.join('\n').toStdString());
    const QMap<QString, QByteArray> changed = stateOf(cluster);
    const QMap<QString, QByteArray> fresh = stateOf(newCluster(text));
    QStringList names = changed.keys() + fresh.keys();
    names.removeDuplicates();
    for (const QString &name : names)
        EXPECT_EQ(changed.value(name, "absent").toStdString(), fresh.value(name, "absent").toStdString())
            << name.toStdString();
}

INSTANTIATE_TEST_SUITE_P(Seed, GeneratedChanges,
                         testing::Range(0, std::max(4, qEnvironmentVariableIntValue("HOWDAH_SERIES"))));

/// What is wrong with the edits of one field; "" if each valid one has a step or is refused. Unless it is a choice, one is enough.
QString faultOfEdits(const Simulation &cluster, const QJsonArray &edits, bool isChoice)
{
    QString fault = "has no other value";
    for (const QJsonValue &edit : edits) {
        const Result<Project> project = validProject(QJsonDocument(edit.toObject()).toJson());
        if (!project && !fault.isEmpty())
            fault = "has no valid value: " + project.error().what;
        if (!project || formatProject(*project) == formatProject(cluster.project))
            continue;
        const Plan plan = simulationOf(*project, cluster.facts).plan();
        if (plan.steps.empty() && plan.blocked.empty())
            return "is ignored";
        fault.clear();
        if (!isChoice)
            break;
    }
    return fault;
}

TEST(EveryField, IsAppliedOrRefusedWhenEdited)
{
    const QByteArray fields = runTool("every_field.py", {"/dev/stdin", sourcePath("/tests/cases/changes/first.howdah")},
                                      QJsonDocument(projectSchema()).toJson());
    std::map<QByteArray, Simulation> clusters;
    QStringList faults;
    for (const QJsonValue &one : QJsonDocument::fromJson(fields).array()) {
        const QString field = one["field"].toString();
        SCOPED_TRACE(field.toStdString());
        const QByteArray before = QJsonDocument(one["before"].toObject()).toJson();
        if (const Result<Project> valid = validProject(before); !valid) {
            faults << field + " begins with an invalid project: " + valid.error().what;
            continue;
        }
        if (!clusters.contains(before))
            clusters.emplace(before, newCluster(before));
        if (const QString fault = faultOfEdits(clusters.at(before), one["after"].toArray(), one["is_choice"].toBool());
            !fault.isEmpty())
            faults << field + ' ' + fault;
    }
    EXPECT_GT(clusters.size(), 10U);
    EXPECT_EQ(faults.join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test::generated_changes_test
