#include "app/howdahctl/output/plan_text.h"

#include "core/plan/new_access/new_access.h"
#include "core/tools/script_listing.h"

#include <QJsonArray>
#include <QSet>

namespace howdah::ctl {

namespace {

QString indented(const QString &text, const QString &prefix)
{
    QString trimmed = text;
    while (trimmed.endsWith(QLatin1Char('\n')))
        trimmed.chop(1);
    return prefix + QString(trimmed).replace(QLatin1Char('\n'), QLatin1Char('\n') + prefix) + QLatin1Char('\n');
}

QJsonArray lossesJson(const std::vector<Loss> &losses)
{
    QJsonArray all;
    for (const Loss &loss : losses)
        all.append(QJsonObject{{QStringLiteral("what"), loss.what},
                               {QStringLiteral("facts"), QJsonArray::fromStringList(loss.facts)}});
    return all;
}

QString noteText(const Note &note, const QString &prefix)
{
    return QStringLiteral("%1NOTE: %2\n%1      %3\n").arg(prefix, note.what, note.hint);
}

QJsonArray notesJson(const std::vector<Note> &notes)
{
    QJsonArray all;
    for (const Note &note : notes)
        all.append(QJsonObject{{QStringLiteral("what"), note.what}, {QStringLiteral("hint"), note.hint}});
    return all;
}

/// What the text of a plan has shown so far.
struct Shown {
    PlanDetail detail;
    QString host{};
    QStringList scripts{};
    QHash<QString, QString> diffs{}; ///< the host of each
};

QString commandText(const Command &command, Shown &shown)
{
    const QString brief = briefText(command);
    const QString text = QStringLiteral("      $ ") + indented(brief, QStringLiteral("        ")).mid(8);
    if (shown.detail != PlanDetail::Full)
        return text;
    const QString full = textWithScriptNames(command, shown.scripts);
    return full == brief ? text : text + indented(full, QStringLiteral("        | "));
}

QString diffText(const FileDiff &diff, Shown &shown)
{
    if (isProgramFile(diff.after) && shown.detail != PlanDetail::Full)
        return QStringLiteral("      %1: a program of %2 lines\n").arg(diff.path).arg(diff.after.count(u'\n'));
    if (const QString first = shown.diffs.value(diff.path + diff.unified); !first.isEmpty())
        return QStringLiteral("      %1: as on %2\n").arg(diff.path, first);
    shown.diffs.insert(diff.path + diff.unified, shown.host);
    return QStringLiteral("      %1\n").arg(diff.path) + indented(diff.unified, QStringLiteral("        "));
}

QString waitText(const std::optional<Wait> &wait)
{
    return wait ? QStringLiteral("      wait until %1\n").arg(wait->description) : QString();
}

QJsonArray commandsJson(const std::vector<Command> &commands, QString (Command::*text)() const)
{
    QJsonArray all;
    for (const Command &command : commands)
        all.append((command.*text)());
    return all;
}

QString lossText(const Loss &loss, const QString &prefix)
{
    QString text =
        QStringLiteral("%1%2: %3\n").arg(prefix, QLatin1String(loss.hasCommits ? "DESTROYS" : "GIVES UP"), loss.what);
    for (const QString &fact : loss.facts)
        text += QStringLiteral("%1  %2\n").arg(prefix, fact);
    return text;
}

QString changeText(const Change &change, Shown &shown)
{
    QString text = QStringLiteral("    %1\n").arg(change.summary);
    for (const QString &restart : change.restarts)
        text += QStringLiteral("      interrupts: %1\n").arg(restart);
    for (const Loss &loss : change.losses)
        text += lossText(loss, QStringLiteral("      "));
    for (const Note &note : change.notes)
        text += noteText(note, QStringLiteral("      "));
    if (shown.detail == PlanDetail::Steps)
        return text;
    for (const FileDiff &diff : change.diffs)
        text += diffText(diff, shown);
    text += waitText(change.when);
    for (const Command &command : change.commands)
        text += commandText(command, shown);
    return text + waitText(change.until);
}

QJsonObject summaryJson(const Project &project, const PlanSummary &summary)
{
    QJsonArray hosts;
    for (const Host &host : project.hosts) {
        QJsonArray roles;
        for (const Role role : host.roles)
            roles.append(name(role));
        hosts.append(QJsonObject{{QStringLiteral("name"), host.name},
                                 {QStringLiteral("address"), host.address},
                                 {QStringLiteral("roles"), roles}});
    }
    QJsonArray disks;
    for (const DiskToFormat &disk : summary.disks)
        disks.append(QJsonObject{{QStringLiteral("host"), disk.host},
                                 {QStringLiteral("device"), disk.device},
                                 {QStringLiteral("size_bytes"), disk.size},
                                 {QStringLiteral("filesystem"), disk.filesystem},
                                 {QStringLiteral("mount_point"), disk.mountPoint},
                                 {QStringLiteral("has_data"), disk.hasData}});
    QJsonArray warnings;
    for (const PlanWarning &warning : summary.warnings)
        warnings.append(QJsonObject{{QStringLiteral("what"), warning.text}, {QStringLiteral("hint"), warning.hint}});
    QJsonArray reductions;
    for (const Reduction &reduction : summary.reductions)
        reductions.append(
            QJsonObject{{QStringLiteral("kind"), name(reduction.kind)}, {QStringLiteral("what"), reduction.text}});
    QJsonArray newAccess;
    for (const NewLogins &found : summary.newAccess) {
        QStringList databases = found.databases;
        const bool replicates = databases.removeOne(QString());
        QJsonArray sources;
        for (const NewSource &source : found.sources)
            sources.append(source.address.isEmpty() ? QStringLiteral("local") : source.address);
        newAccess.append(QJsonObject{{QStringLiteral("logins"), QJsonArray::fromStringList(found.logins)},
                                     {QStringLiteral("databases"), QJsonArray::fromStringList(databases)},
                                     {QStringLiteral("replication"), replicates},
                                     {QStringLiteral("sources"), sources},
                                     {QStringLiteral("privileged"), found.isPrivileged},
                                     {QStringLiteral("what"), newAccessText(found)}});
    }
    return {{QStringLiteral("headline"), summary.headline},
            {QStringLiteral("changes"), QJsonArray::fromStringList(summary.changes)},
            {QStringLiteral("postgres_version"), summary.postgresVersion},
            {QStringLiteral("hosts"), hosts},
            {QStringLiteral("disks_to_format"), disks},
            {QStringLiteral("endpoints"), QJsonArray::fromStringList(summary.endpoints)},
            {QStringLiteral("failover"), QJsonArray::fromStringList(summary.failover)},
            {QStringLiteral("backups"), QJsonArray::fromStringList(summary.backups)},
            {QStringLiteral("monitoring"), QJsonArray::fromStringList(summary.monitoring)},
            {QStringLiteral("restarts"), QJsonArray::fromStringList(summary.restarts)},
            {QStringLiteral("downtime"), QJsonArray::fromStringList(summary.downtime)},
            {QStringLiteral("reductions"), reductions},
            {QStringLiteral("new_access"), newAccess},
            {QStringLiteral("warnings"), warnings}};
}

} // namespace

QString planText(const Plan &plan, PlanDetail detail)
{
    if (plan.isEmpty())
        return QStringLiteral("Nothing to do: all hosts match the project.\n");
    QString text;
    for (const Error &error : plan.blocked) {
        text += QStringLiteral("BLOCKED  %1\n").arg(error.what);
        for (const QString &line : error.evidence.split(QLatin1Char('\n'), Qt::SkipEmptyParts))
            text += QStringLiteral("           %1\n").arg(line);
        if (!error.hint.isEmpty())
            text += QStringLiteral("         %1\n").arg(error.hint);
    }
    for (const Loss &loss : plan.ownLosses)
        text += lossText(loss, {});
    for (const Note &note : plan.ownNotes)
        text += noteText(note, {});
    QSet<QString> hosts;
    Shown shown{detail};
    for (const Step &step : plan.steps) {
        hosts.insert(step.host);
        shown.host = step.host;
        text += QStringLiteral("%1  %2\n").arg(step.id, -24).arg(step.title);
        for (const Change &change : step.changes)
            text += changeText(change, shown);
        if (detail != PlanDetail::Steps && !step.undo.empty())
            text += changeText({QStringLiteral("If the run fails, undo this step:"), {}, step.undo, {}, {}}, shown);
    }
    return text
           + QStringLiteral("%1 %2 on %3 %4.\n")
                 .arg(plan.steps.size())
                 .arg(QLatin1String(plan.steps.size() == 1 ? "step" : "steps"))
                 .arg(hosts.size())
                 .arg(QLatin1String(hosts.size() == 1 ? "host" : "hosts"))
           + scriptListing(shown.scripts);
}

QString notesText(const Plan &plan)
{
    QString text;
    for (const Note &note : plan.ownNotes)
        text += noteText(note, {});
    for (const Step &step : plan.steps) {
        for (const Note &note : step.notes())
            text += noteText(note, step.host + QStringLiteral(": "));
    }
    return text;
}

QString reductionsText(const PlanSummary &summary)
{
    QString text;
    for (const Reduction &reduction : summary.reductions)
        text += QStringLiteral("WARNING: %1: %2\n").arg(titleOf(reduction.kind), reduction.text);
    for (const QString &line : newAccessLines(summary))
        text += QStringLiteral("New access: %1\n").arg(line);
    return text;
}

QJsonObject planJson(const Plan &plan)
{
    // The format has losses and notes only in changes.
    std::vector<Step> listed = plan.steps;
    if (!listed.empty()) {
        Change &first = listed.front().changes.front();
        first.losses.insert(first.losses.end(), plan.ownLosses.begin(), plan.ownLosses.end());
        first.notes.insert(first.notes.end(), plan.ownNotes.begin(), plan.ownNotes.end());
    }
    QJsonArray steps;
    for (const Step &step : listed) {
        QJsonArray changes;
        for (const Change &change : step.changes) {
            QJsonArray diffs;
            for (const FileDiff &diff : change.diffs)
                diffs.append(QJsonObject{{QStringLiteral("path"), diff.path}, {QStringLiteral("diff"), diff.unified}});
            changes.append(QJsonObject{{QStringLiteral("summary"), change.summary},
                                       {QStringLiteral("commands"), commandsJson(change.commands, &Command::display)},
                                       {QStringLiteral("scripts"), commandsJson(change.commands, &Command::fullText)},
                                       {QStringLiteral("wait_before"), change.when.value_or(Wait()).description},
                                       {QStringLiteral("wait_after"), change.until.value_or(Wait()).description},
                                       {QStringLiteral("diffs"), diffs},
                                       {QStringLiteral("interrupts"), QJsonArray::fromStringList(change.restarts)},
                                       {QStringLiteral("destroys"), lossesJson(change.losses)},
                                       {QStringLiteral("notes"), notesJson(change.notes)}});
        }
        steps.append(QJsonObject{{QStringLiteral("id"), step.id},
                                 {QStringLiteral("host"), step.host},
                                 {QStringLiteral("title"), step.title},
                                 {QStringLiteral("needs"), QJsonArray::fromStringList(step.needs)},
                                 {QStringLiteral("changes"), changes},
                                 {QStringLiteral("undo"), commandsJson(step.undo, &Command::fullText)}});
    }
    QJsonArray blocked;
    for (const Error &error : plan.blocked)
        blocked.append(QJsonObject{{QStringLiteral("code"), codeOf(error)},
                                   {QStringLiteral("what"), error.what},
                                   {QStringLiteral("hint"), error.hint},
                                   {QStringLiteral("detail"), error.evidence}});
    return QJsonObject{{QStringLiteral("steps"), steps}, {QStringLiteral("blocked"), blocked}};
}

QString deploymentText(const Project &project, const ClusterFacts &facts, const Plan &plan, PlanDetail detail)
{
    return summaryText(summarizePlan(project, facts, plan)) + QLatin1Char('\n') + planText(plan, detail);
}

QJsonObject deploymentJson(const Project &project, const ClusterFacts &facts, const Plan &plan)
{
    QJsonObject json = planJson(plan);
    json.insert(QStringLiteral("summary"), summaryJson(project, summarizePlan(project, facts, plan)));
    return json;
}

} // namespace howdah::ctl
