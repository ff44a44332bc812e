#include "core/record/staleness.h"

#include "core/base/task_table.h"
#include "core/record/change_text.h"
#include "core/record/record_text.h"
#include "core/secrets/generate.h"

#include <algorithm>
#include <utility>

namespace howdah {

namespace {

/// Element N has the settings before the record's Nth revision, and the last one has the current settings.
std::vector<ProjectSettings> statesOf(const ClusterRecord &record)
{
    std::vector<ProjectSettings> states(record.revisions.size() + 1, settingsOf(record.project));
    for (std::size_t i = record.revisions.size(); i > 0; --i) {
        states[i - 1] = states[i];
        for (const RecordedChange &change : record.revisions[i - 1].settings) {
            if (change.before.isEmpty())
                states[i - 1].remove(change.key);
            else
                states[i - 1].insert(change.key, change.before);
        }
    }
    return states;
}

QStringList differingKeys(const ProjectSettings &a, const ProjectSettings &b)
{
    ProjectSettings all = a;
    all.insert(b);
    QStringList keys = all.keys();
    keys.removeIf([&](const QString &key) { return a.value(key) == b.value(key); });
    return keys;
}

/// Matches the commits to the revisions in order, because a later revision may repeat the settings of an earlier one.
std::size_t revisionsInGit(const std::vector<ProjectSettings> &states, const QStringList &versions)
{
    if (versions.isEmpty())
        return 0;
    QStringList digests;
    for (const ProjectSettings &state : states)
        digests << digestOf(state);
    qsizetype count = 0;
    for (auto version = versions.crbegin(); version != versions.crend(); ++version) {
        count = std::max(count, digests.indexOf(*version, count + 1));
        // Revisions that changed only secrets.
        while (count > 0 && count + 1 < digests.size() && digests.at(count + 1) == digests.at(count))
            ++count;
    }
    return static_cast<std::size_t>(count);
}

/// How many of the record's revisions the project includes. A remembered revision is only an upper bound: the file may since have been
/// replaced by an older copy.
std::size_t revisionsSeen(const ClusterRecord &record, const std::vector<ProjectSettings> &states,
                          const ProjectSettings &ours, const ProjectOrigin &origin)
{
    const std::size_t committed = revisionsInGit(states, origin.versions);
    const auto remembered = std::ranges::find(record.revisions, origin.seenRevision, &Revision::id);
    const bool isRemembered = remembered != record.revisions.end();
    if (!isRemembered && committed > 0)
        return committed;
    std::size_t closest =
        isRemembered ? static_cast<std::size_t>(remembered - record.revisions.begin()) + 1 : record.revisions.size();
    for (std::size_t count = closest; count > committed; --count) {
        if (differingKeys(ours, states[count - 1]).size() < differingKeys(ours, states[closest]).size())
            closest = count - 1;
    }
    return std::max(closest, committed);
}

/// The last revision after the first `seen` in which somebody else changed the setting.
const Revision *changedByOthers(const ClusterRecord &record, std::size_t seen, const QString &key,
                                const QString &author)
{
    for (std::size_t i = record.revisions.size(); i > seen; --i) {
        const Revision &revision = record.revisions[i - 1];
        if (revision.author != author
            && std::ranges::find(revision.settings, key, &RecordedChange::key) != revision.settings.end())
            return &revision;
    }
    return nullptr;
}

/// Users may go back to the previous value after their own deployment failed, for example because of a mistyped key.
bool isOwnFailedAttempt(const ClusterRecord &record, const Revision &first, const QString &author)
{
    return std::ranges::all_of(record.revisions, [&](const Revision &revision) {
        return revision.number < first.number || (revision.author == author && !revision.finished);
    });
}

/// The revision in which somebody else first recorded this password. A generated value that differs is older than the record, or was
/// generated for a store that lacked the real one.
const Revision *addedByOthers(const ClusterRecord &record, const QString &name, const ProjectOrigin &origin)
{
    const Revision *added = nullptr;
    for (const Revision &revision : record.revisions) {
        const auto change = std::ranges::find(revision.secrets, name, &RecordedChange::key);
        if (change != revision.secrets.end())
            added = change->before.isEmpty() ? &revision : nullptr;
        if (revision.author == origin.author)
            added = nullptr;
    }
    return added;
}

const Revision *missedSecretChange(const ClusterRecord &record, const DeployedState &state, const QString &name,
                                   const ProjectOrigin &origin)
{
    const Secret secret = state.secrets.value(name);
    const QString current = record.secrets.value(name);
    const bool isRotating = state.replaced.contains(name);
    if (record.fingerprint(secret) == current
        || (isRotating && record.fingerprint(state.replaced.value(name)) == current))
        return nullptr;
    if (const Revision *replacing = record.replacing(name, secret))
        return isOwnFailedAttempt(record, *replacing, origin.author) ? nullptr : replacing;
    const bool isGenerated = looksGenerated(secret) && !name.startsWith(u"backup") && !name.startsWith(u"peer/");
    return isGenerated && !isRotating ? addedByOthers(record, name, origin) : nullptr;
}

QString missedLine(const MissedChange &change)
{
    if (change.kind == MissedChange::Kind::Secret)
        return RecordText::tr("secret %1 has a new value, which your secrets lack").arg(shortLine(change.key));
    const auto shown = [&](const QString &value) { return settingValueText(change.key, shortLine(value)); };
    const QString text = change.kind == MissedChange::Kind::Conflict
                             ? RecordText::tr("%1: %2 (conflict: you changed it to %3)")
                             : RecordText::tr("%1: %2 (your project: %3)");
    return text.arg(shortLine(change.key), shown(change.theirs), shown(change.ours));
}

} // namespace

std::vector<MissedChange> Staleness::of(MissedChange::Kind kind) const
{
    std::vector<MissedChange> changes = missed;
    std::erase_if(changes, [kind](const MissedChange &change) { return change.kind != kind; });
    return changes;
}

Staleness stalenessOf(const ClusterRecord &record, const DeployedState &state, const ProjectOrigin &origin)
{
    const std::vector<ProjectSettings> states = statesOf(record);
    ProjectSettings ours = settingsOf(state.project);
    for (const QString &name : state.project.postgres.unmanagedParameters) { // a deployment undoes no change of these
        if (const QString key = QStringLiteral("postgres.parameters.") + name;
            !ours.contains(key) && states.back().contains(key))
            ours.insert(key, states.back().value(key));
    }
    const std::size_t seen = revisionsSeen(record, states, ours, origin);
    Staleness staleness{seen == 0 ? QString() : record.revisions[seen - 1].id, {}};
    for (const QString &key : differingKeys(ours, states.back())) {
        const Revision *revision = changedByOthers(record, seen, key, origin.author);
        if (revision == nullptr || states[seen].value(key) == states.back().value(key))
            continue;
        const bool isEarlierValue =
            std::any_of(states.begin() + static_cast<std::ptrdiff_t>(seen), states.end(),
                        [&](const ProjectSettings &earlier) { return earlier.value(key) == ours.value(key); });
        staleness.missed.push_back({isEarlierValue ? MissedChange::Kind::Setting : MissedChange::Kind::Conflict, key,
                                    states.back().value(key), ours.value(key), *revision});
    }
    for (auto secret = state.secrets.cbegin(); secret != state.secrets.cend(); ++secret) {
        if (const Revision *revision = missedSecretChange(record, state, secret.key(), origin))
            staleness.missed.push_back({MissedChange::Kind::Secret, secret.key(), {}, {}, *revision});
    }
    std::stable_sort(
        staleness.missed.begin(), staleness.missed.end(),
        [](const MissedChange &a, const MissedChange &b) { return a.revision.number < b.revision.number; });
    return staleness;
}

QString missedText(const std::vector<MissedChange> &missed)
{
    QStringList lines;
    int number = 0;
    for (const MissedChange &change : missed) {
        if (std::exchange(number, change.revision.number) != change.revision.number)
            lines << revisionText(change.revision);
        lines << QStringLiteral("  ") + missedLine(change);
    }
    return lines.join(QLatin1Char('\n'));
}

Error staleFilesError(const Staleness &staleness, const QString &cluster)
{
    const std::size_t secrets = staleness.of(MissedChange::Kind::Secret).size();
    const std::size_t all = staleness.missed.size();
    const QString what =
        secrets == 0 ? RecordText::tr("the project is out of date: deploying it would undo later changes to cluster %1")
        : secrets == all
            ? RecordText::tr("the secrets are out of date: deploying them would undo later changes to cluster %1")
            : RecordText::tr(
                "the project and its secrets are out of date: deploying them would undo later changes to cluster %1");
    Advice hint = staleness.of(MissedChange::Kind::Conflict).size() == all
                      ? advise(RecordText::tr("Use the cluster's values in the project, or keep yours with %1."),
                               {taskCommand(TaskId::Deploy, "--overwrite")})
                      : advise(RecordText::tr("Merge these changes with %1, or undo them deliberately with %2."),
                               {taskCommand(TaskId::Pull, secrets == 0 ? "PROJECT" : "PROJECT --with-secrets"),
                                taskCommand(TaskId::Deploy, "--overwrite")});
    if (secrets > 0 && !staleness.missed.back().revision.finished)
        hint += QLatin1Char(' ')
                + RecordText::tr("The hosts may not have the new secrets until that user completes the deployment.");
    return refusal("stale-files", what.arg(cluster), hint, missedText(staleness.missed));
}

} // namespace howdah
