#include "core/plan/recipes/etcd/etcd_voters.h"
#include "core/plan/recipes/haproxy/configured_haproxy.h"
#include "core/plan/recipes/users/access_changes.h"
#include "core/plan/summary/summary_parts.h"
#include "core/project/access/users.h"
#include "core/project/file/yaml_parser.h"
#include "core/project/parameter_units.h"
#include "core/record/change_text.h"
#include "core/record/shared_project.h"

#include <QJsonArray>
#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

void addHostChanges(const PlanContext &context, const Plan &plan, PlanSummary &summary)
{
    for (const QString &name : removedMembers(context))
        summary.changes << SummaryText::tr("Remove member %1").arg(name);
    for (const RemovedBalancer &balancer : removedBalancers(context))
        summary.changes << (balancer.host.isEmpty()
                                ? SummaryText::tr("Remove the load balancer or client at %1").arg(balancer.address)
                                : SummaryText::tr("Remove load balancer %1").arg(balancer.host));
    for (const Host &host : context.project.hosts) {
        const bool hasData = context.factsOf(host).control.contains(context.dataDirectory(host));
        if (plan.find(stepId(host, "take-over")) != nullptr) {
            summary.changes << SummaryText::tr("Adopt the server in %1 on %2").arg(host.adopt, host.name);
        } else if (plan.find(stepId(host, "patroni")) != nullptr && !hasData) {
            summary.changes << SummaryText::tr("Add replica %1").arg(host.name);
            summary.addedHosts << host.name;
        }
        if (plan.find(stepId(host, "haproxy")) != nullptr && configuredServers(context, host).isEmpty()) {
            summary.changes << SummaryText::tr("Add load balancer %1").arg(host.name);
            if (!host.has(Role::Postgres))
                summary.addedHosts << host.name;
        }
    }
}

void addEtcdChanges(const PlanContext &context, PlanSummary &summary)
{
    const EtcdVoters voters = etcdVoters(context);
    for (const QJsonValue member : voters.running) {
        const QString url = member[QLatin1String("peerURLs")][0].toString();
        const QString name = member[QLatin1String("name")].toString();
        if (voters.leaving.contains(url))
            summary.changes << SummaryText::tr("Remove etcd member %1").arg(name.isEmpty() ? url : name);
    }
    for (const Host *host : context.project.withRole(Role::Etcd)) {
        if (!voters.isToBePromoted(*host))
            continue;
        summary.changes << SummaryText::tr("Add etcd member %1").arg(host->name);
        if (host->roles.size() == 1)
            summary.addedHosts << host->name;
    }
}

bool isSameYaml(const YamlValue &one, const YamlValue &other)
{
    return one.text == other.text && std::ranges::equal(one.items, other.items, isSameYaml)
           && std::ranges::equal(one.entries, other.entries, [](const YamlEntry &a, const YamlEntry &b) {
                  return a.key == b.key && isSameYaml(a.value, b.value);
              });
}

QString settingChange(const QString &name, const YamlValue &before, const YamlValue &after)
{
    constexpr qsizetype longest = 48; // a longer value, such as a command, is left to the diff
    if (name == u"pg_hba")
        return SummaryText::tr("Update the access rules in pg_hba.conf");
    if (after.text.isEmpty() || std::max(before.text.size(), after.text.size()) > longest)
        return SummaryText::tr("Change %1").arg(name);
    const QString value = withImpliedUnit(name, after.text);
    return before.text.isEmpty()
               ? SummaryText::tr("Set %1 to %2").arg(name, value)
               : SummaryText::tr("Change %1 from %2 to %3").arg(name, withImpliedUnit(name, before.text), value);
}

/// `prefix` is the path of both maps, without the levels that only group PostgreSQL's settings.
QStringList settingChanges(const YamlValue &before, const YamlValue &after, const QString &prefix)
{
    QStringList lines;
    for (const YamlEntry &entry : after.entries) {
        if (entry.key == u"howdah_site_deployment") // digests of the other changes
            continue;
        const YamlValue *found = before.find(entry.key);
        const YamlValue old = found != nullptr ? *found : YamlValue();
        const bool isGroup = entry.key == u"postgresql" || entry.key == u"parameters";
        if (entry.value.kind == YamlValue::Kind::Map)
            lines += settingChanges(old, entry.value, isGroup ? prefix : prefix + entry.key + QLatin1Char('.'));
        else if (!isSameYaml(old, entry.value))
            lines << settingChange(prefix + entry.key, old, entry.value);
    }
    return lines;
}

/// Read from the step's diff, in which secrets are masked. Empty if the present configuration is unknown.
QStringList dynamicConfigChanges(const Step &step)
{
    QStringList lines;
    for (const Change &change : step.changes) {
        if (change.diffs.empty()) // it removes parameters
            lines << change.summary;
        for (const FileDiff &diff : change.diffs) {
            const Result<YamlValue> before = parseYaml(diff.before.toUtf8(), QString());
            const Result<YamlValue> after = parseYaml(diff.after.toUtf8(), QString());
            if (before && after && !diff.before.isEmpty())
                lines += settingChanges(*before, *after, {});
        }
    }
    return lines;
}

/// What a step does that neither adds nor removes a host.
QStringList describeStep(const Step &step)
{
    static const QStringList itemized{QStringLiteral("databases"), QStringLiteral("own-settings"),
                                      QStringLiteral("disks")};
    const QString kind = kindOfStep(step);
    QStringList summaries;
    QStringList files;
    for (const Change &change : step.changes) {
        summaries << change.summary;
        for (const FileDiff &diff : change.diffs)
            files << diff.path.section(QLatin1Char('/'), -1);
    }
    // It only repeats the changes to the users.
    if (files.removeAll(accessStateFile({}).section(QLatin1Char('/'), -1)) > 0 && files.isEmpty())
        return {};
    if (kind == u"etcd" && !files.isEmpty())
        return {SummaryText::tr("Update the etcd configuration")};
    if ((kind == u"patroni" || kind == u"haproxy") && !files.isEmpty())
        return {SummaryText::tr("Update %1").arg(commaList(files))};
    return itemized.contains(kind) ? summaries : QStringList{step.title};
}

/// Whether addHostChanges() or addEtcdChanges() has a line that includes the step, or it only waits or protects clients.
bool isAlreadyDescribed(const Step &step, const PlanSummary &summary)
{
    const QString kind = kindOfStep(step);
    return summary.addedHosts.contains(step.host) || kind == u"etcd-members" || kind.startsWith(u"etcd-add-")
           || kind.startsWith(u"etcd-promote-") || kind == u"etcd-health" || kind == u"access-rules"
           || kind == u"users-remove" || kind.startsWith(u"user-") || step.optional || kind.endsWith(u"trial")
           || kind.startsWith(u"checkpoint");
}

/// The changed values that the steps show only as files or units, and the databases that leave the project, which need no step.
QStringList recordedChanges(const PlanContext &context)
{
    static const QRegularExpression shown(QStringLiteral(R"(\A(backup|haproxy|pooler|monitoring|thresholds)\.)"));
    const std::optional<ClusterRecord> &record = context.record;
    if (!record || !record->latest().finished)
        return {};
    std::vector<RecordedChange> changes =
        changesBetween(settingsOf(record->project), settingsOf(sharedProject(context.project)));
    std::erase_if(changes, [](const RecordedChange &change) {
        return !change.key.contains(shown) || isPlaceholder(change.before) || isPlaceholder(change.after);
    });
    QStringList lines = changeLines(changes);
    for (const Database &database : record->project.postgres.databases) {
        if (std::ranges::count(context.project.postgres.databases, database.name, &Database::name) == 0)
            lines << SummaryText::tr("Stop managing database %1; it is not dropped").arg(shortLine(database.name));
    }
    return lines;
}

} // namespace

void summarizeChanges(const PlanContext &context, const Plan &plan, PlanSummary &summary)
{
    const bool adopts =
        std::ranges::any_of(plan.steps, [](const Step &step) { return kindOfStep(step) == u"take-over"; });
    if (context.initialized)
        summary.changes = recordedChanges(context);
    if (plan.steps.empty() || (!context.initialized && !adopts))
        return;
    addHostChanges(context, plan, summary);
    if (adopts) // the other steps install the cluster, as in a first deployment
        return;
    addEtcdChanges(context, summary);
    LinesByHost others;
    for (const Step &step : plan.steps) {
        const bool setsConfig = kindOfStep(step) == u"settings" || kindOfStep(step) == u"dynamic-config";
        if (const QStringList settings = setsConfig ? dynamicConfigChanges(step) : QStringList(); !settings.isEmpty()) {
            summary.changes += settings;
        } else if (const QStringList access =
                       kindOfStep(step) == u"users" ? accessChanges(context).added : QStringList();
                   !access.isEmpty()) {
            summary.changes = access + summary.changes;
        } else if (!isAlreadyDescribed(step, summary)) {
            for (const QString &text : describeStep(step))
                others.add(text, step.host);
        }
    }
    summary.changes += others.lines(QStringLiteral("%1 (%2)"));
    if (summary.changes.isEmpty()) { // a plan with steps always says what it changes
        for (const Step &step : plan.steps)
            summary.changes << describeStep(step).value(0, SummaryText::tr("Record the project's databases and users"));
    }
    summary.changes.removeDuplicates();
}

} // namespace howdah
