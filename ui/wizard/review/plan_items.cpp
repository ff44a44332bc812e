#include "ui/wizard/review/plan_items.h"

#include "core/base/moment.h"
#include "core/tools/script_listing.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFileInfo>
#include <QMap>

#include <algorithm>

namespace howdah::ui {

namespace {

constexpr std::size_t foldFrom = 8; ///< hosts
constexpr qsizetype sameOn = 3;     ///< hosts, at least

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::PlanItems)
};

QStringList waitLines(const std::optional<Wait> &wait)
{
    return wait ? QStringList{QStringLiteral("# ") + Words::tr("wait until %1").arg(wait->description)} : QStringList();
}

QString commandsOf(const howdah::Change &change)
{
    QStringList lines = waitLines(change.when);
    for (const Command &command : change.commands)
        lines << briefText(command);
    return (lines + waitLines(change.until)).join(QLatin1Char('\n'));
}

QString scriptsOf(const howdah::Change &change, QStringList &names)
{
    QStringList parts = waitLines(change.when);
    for (const Command &command : change.commands) {
        const QString label = command.label().trimmed().replace(QLatin1Char('\n'), QLatin1String("\n# "));
        parts << (label.isEmpty() ? QString() : QStringLiteral("# %1\n").arg(label))
                     + textWithScriptNames(command, names);
    }
    return (parts + waitLines(change.until)).join(QLatin1String("\n\n"));
}

/// The step's changes, then its undo commands as one more.
std::vector<howdah::Change> changesOf(const howdah::Step &step)
{
    std::vector<howdah::Change> changes = step.changes;
    if (!step.undo.empty())
        changes.push_back({Words::tr("If the run fails, undo this step"), {}, step.undo, {}, {}});
    return changes;
}

/// Does a label hide any of its commands?
bool hasLabel(const howdah::Change &change)
{
    return std::ranges::any_of(change.commands,
                               [](const Command &command) { return command.display() != command.fullText(); });
}

bool onlyFiles(const howdah::Change &change)
{
    return change.onlyWritesFiles && change.commands.size() <= 1 && change.losses.empty();
}

void addItems(std::vector<PlanItem> &items, const howdah::Step &step, const howdah::Change &change)
{
    const bool files = onlyFiles(change);
    if (!files) {
        PlanItem item;
        item.hosts = {step.host};
        item.step = step.title;
        item.change = std::ranges::any_of(change.losses, &Loss::hasCommits) ? ItemChange::Destroy : ItemChange::Run;
        item.title = change.summary;
        item.commands = commandsOf(change);
        item.scripts = scriptsOf(change, item.scriptNames);
        item.restarts = change.restarts;
        for (const Loss &loss : change.losses)
            item.destroys << loss.what;
        items.push_back(item);
    }
    for (const FileDiff &diff : change.diffs) {
        const QFileInfo file(diff.path);
        PlanItem item;
        item.hosts = {step.host};
        item.step = step.title;
        item.change = diff.before.isEmpty() ? ItemChange::Create : ItemChange::Change;
        item.title = file.fileName();
        item.where = file.path();
        item.diff = DiffText{diff.path, diff.before, diff.after, diff.unified};
        item.commands = files ? commandsOf(change) : QString();
        item.scripts = scriptsOf(change, item.scriptNames);
        item.restarts = files ? change.restarts : QStringList();
        items.push_back(item);
    }
}

QStringList hostOrder(const Project &project)
{
    QStringList members;
    QStringList balancers;
    for (const Host &host : project.hosts)
        (host.has(Role::Haproxy) && !host.has(Role::Postgres) ? balancers : members) << host.name;
    return members + balancers;
}

/// Commands with the same label can differ by host.
QString scriptsByHost(const PlanItem &item, const std::vector<PlanItem *> &others)
{
    if (std::ranges::all_of(others, [&](const PlanItem *other) { return other->scripts == item.scripts; }))
        return item.scripts;
    const auto headed = [](const PlanItem &one) {
        return QStringLiteral("### %1\n%2").arg(one.hosts.value(0), one.scripts);
    };
    QStringList all{headed(item)};
    for (const PlanItem *other : others)
        all << headed(*other);
    return all.join(QLatin1String("\n\n"));
}

/// Takes out of the groups what is the same on several hosts.
PlanGroup foldSame(std::vector<PlanGroup> &groups)
{
    PlanGroup same;
    for (PlanGroup &group : groups) {
        for (PlanItem &item : group.items) {
            if (item.hosts.isEmpty() || item.change == ItemChange::Destroy)
                continue;
            PlanItem folded = item;
            std::vector<PlanItem *> found;
            for (PlanGroup &other : groups) {
                for (PlanItem &candidate : other.items) {
                    if (&other != &group && !candidate.hosts.isEmpty() && candidate.sameAs(item)) {
                        found.push_back(&candidate);
                        folded.hosts += candidate.hosts;
                    }
                }
            }
            if (folded.hosts.size() < sameOn)
                continue;
            folded.scripts = scriptsByHost(item, found);
            item.hosts.clear();
            for (PlanItem *other : found)
                other->hosts.clear();
            same.items.push_back(folded);
        }
    }
    for (PlanGroup &group : groups)
        std::erase_if(group.items, [](const PlanItem &item) { return item.hosts.isEmpty(); });
    std::erase_if(groups, [](const PlanGroup &group) { return group.items.empty(); });
    return same;
}

} // namespace

bool PlanItem::sameAs(const PlanItem &other) const
{
    return change == other.change && title == other.title && where == other.where && diff == other.diff
           && commands == other.commands && restarts == other.restarts && destroys == other.destroys;
}

std::vector<PlanGroup> planGroups(const Project &project, const Plan &plan)
{
    std::vector<PlanGroup> groups;
    for (const QString &host : hostOrder(project)) {
        PlanGroup group{host, host, {}};
        for (const howdah::Step &step : plan.steps) {
            if (step.host != host)
                continue;
            for (const howdah::Change &change : changesOf(step))
                addItems(group.items, step, change);
        }
        // What destroys is read first.
        std::stable_partition(group.items.begin(), group.items.end(),
                              [](const PlanItem &item) { return item.change == ItemChange::Destroy; });
        if (!group.items.empty())
            groups.push_back(std::move(group));
    }
    if (project.hosts.size() < foldFrom)
        return groups;
    PlanGroup same = foldSame(groups);
    if (!same.items.empty()) {
        same.title = Words::tr("Identical on several hosts");
        groups.insert(groups.begin(), std::move(same));
    }
    return groups;
}

QString planText(const Project &project, const Plan &plan, const QDateTime &compared)
{
    QStringList lines;
    lines << Words::tr("Plan for %1").arg(project.cluster)
          << Words::tr("Compared with the hosts at %1").arg(momentText(compared)) << QString();
    if (plan.isEmpty())
        lines << Words::tr("Nothing to do: every host matches the project.");
    for (const Error &error : plan.blocked) {
        lines << Words::tr("BLOCKED: %1").arg(error.what);
        if (!error.hint.isEmpty())
            lines << QStringLiteral("    ") + error.hint;
    }
    const auto indented = [&](const QString &text, const QString &before) {
        QStringList rows = text.split(QLatin1Char('\n'));
        while (!rows.isEmpty() && rows.last().isEmpty())
            rows.removeLast();
        for (const QString &row : rows)
            lines << before + row;
    };
    const auto addWarnings = [&](const std::vector<Loss> &losses, const std::vector<Note> &notes) {
        for (const Loss &loss : losses) {
            lines << QStringLiteral("    ! ") + Words::tr("loss: %1").arg(loss.what);
            for (const QString &fact : loss.facts)
                lines << QStringLiteral("      ") + fact;
        }
        for (const Note &note : notes)
            lines << QStringLiteral("    ! ") + note.what << QStringLiteral("      ") + note.hint;
    };
    addWarnings(plan.ownLosses, plan.ownNotes);
    QStringList scripts;
    for (const howdah::Step &step : plan.steps) {
        lines << QString() << QStringLiteral("%1: %2").arg(step.host, step.title);
        for (const howdah::Change &change : changesOf(step)) {
            lines << QStringLiteral("  * ") + change.summary;
            addWarnings(change.losses, change.notes);
            for (const QString &restart : change.restarts)
                lines << QStringLiteral("    ") + Words::tr("restarts: %1").arg(restart);
            for (const FileDiff &diff : change.diffs) {
                lines << QStringLiteral("    ") + diff.path;
                indented(diff.unified, QStringLiteral("      "));
            }
            indented(commandsOf(change), QStringLiteral("    $ "));
            if (const QString calls = scriptsOf(change, scripts); hasLabel(change))
                indented(calls, QStringLiteral("      | "));
        }
    }
    return lines.join(QLatin1Char('\n')) + QLatin1Char('\n') + scriptListing(scripts);
}

} // namespace howdah::ui
