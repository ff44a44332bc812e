#include "core/record/revert.h"

#include "core/project/access/users.h"
#include "core/project/file/project_file.h"
#include "core/project/file/project_writer.h"
#include "core/project/file/yaml_writer.h"
#include "core/project/required_secrets.h"
#include "core/record/change_text.h"
#include "core/record/record_text.h"
#include "core/record/recorded_setting.h"
#include "core/record/staleness.h"

#include <algorithm>

namespace howdah {

namespace {

/// The first later change of each setting that has another value now. Its `before` is the value in that revision.
QMap<QString, RecordedChange> changesAfter(const ClusterRecord &record, int revision)
{
    QMap<QString, RecordedChange> first;
    for (auto later = record.revisions.rbegin(); later != record.revisions.rend() && later->number > revision;
         ++later) {
        for (const RecordedChange &change : later->settings)
            first.insert(change.key, change);
    }
    const ProjectSettings now = settingsOf(record.project);
    first.removeIf([&](const auto &change) { return change.value().before == now.value(change.key()); });
    return first;
}

/// Returns false if the host differed in more than its tags.
bool putEarlierTags(YamlValue &document, PlacedSetting host, const PlacedSetting &earlier)
{
    std::erase_if(host.value.entries, [](const YamlEntry &entry) { return entry.key == u"tags"; });
    if (const YamlValue *tags = earlier.value.find(QStringLiteral("tags")))
        host.value.entries.push_back({QStringLiteral("tags"), {}, *tags});
    putSetting(document, host);
    return flowText(host.value) == flowText(earlier.value);
}

/// Puts the earlier value into the document, or says why not.
std::optional<RevertLimit> undoChange(YamlValue &document, const QMap<QString, PlacedSetting> &now,
                                      const RecordedChange &change)
{
    const std::optional<PlacedSetting> earlier = change.before.isEmpty() ? std::nullopt : settingBefore(change);
    if (std::optional<RevertLimit> limit = limitOfKey(change.key)) {
        const bool isSameHost = limit->kind == RevertLimit::Kind::Host && earlier && now.contains(change.key);
        return isSameHost && putEarlierTags(document, now.value(change.key), *earlier) ? std::nullopt : limit;
    }
    if (earlier)
        putSetting(document, *earlier);
    else if (change.before.isEmpty())
        removeSetting(document, now.value(change.key));
    else
        return RevertLimit{RevertLimit::Kind::Unreadable, change.key,
                           RecordText::tr("%1 is kept: its exact value cannot be read from the record. Set it by "
                                          "hand; it was recorded as %2")
                               .arg(shortLine(change.key), settingValueText(change.key, change.before))};
    return std::nullopt;
}

/// Applications have moved to the present logins, and the passwords of the earlier ones are gone.
void keepLogins(const Project &now, Project &earlier, std::vector<RevertLimit> &limits)
{
    QStringList names = databaseOwners(earlier);
    for (const DatabaseUser &user : earlier.postgres.users)
        names << user.name;
    names.removeDuplicates();
    const auto userIn = [](const Project &project, const QString &name) {
        const auto user = std::ranges::find(project.postgres.users, name, &DatabaseUser::name);
        return user == project.postgres.users.end() ? DatabaseUser{name} : *user;
    };
    for (const QString &name : std::as_const(names)) {
        const DatabaseUser present = userIn(now, name);
        DatabaseUser user = userIn(earlier, name);
        const bool exists = isOwner(now, name) || std::ranges::count(now.postgres.users, present) > 0;
        if (!exists || (user.login == present.login && user.rotating == present.rotating))
            continue;
        user.adopt = present.adopt;
        user.login = present.login;
        user.rotating = present.rotating;
        storeRotation(earlier, user);
        limits.push_back({RevertLimit::Kind::Secret, QStringLiteral("postgres.users[%1]").arg(name),
                          RecordText::tr("User %1 keeps its present logins.").arg(shortLine(name))});
    }
}

/// The failover preset stands for the other keys, so a mixture of reverted and edited ones would be a timing that nobody chose.
QStringList keysToTake(const std::vector<RecordedChange> &changes)
{
    static const QStringList timing{QStringLiteral("patroni.failover_preset"),
                                    QStringLiteral("patroni.ttl"),
                                    QStringLiteral("patroni.loop_wait"),
                                    QStringLiteral("patroni.retry_timeout"),
                                    QStringLiteral("patroni.primary_start_timeout"),
                                    QStringLiteral("patroni.failsafe_mode")};
    QStringList keys;
    for (const RecordedChange &change : changes)
        keys += timing.contains(change.key) ? timing : QStringList{change.key};
    keys.removeDuplicates();
    return keys;
}

/// The recorded project with every setting that can be reverted.
Result<Project> earlierProject(const ClusterRecord &record, int revision, const QString &setting,
                               std::vector<RevertLimit> &limits)
{
    const QStringList only = keysToTake({{setting, {}, {}}});
    const QMap<QString, PlacedSetting> now = placedSettings(record.project);
    YamlValue document = projectDocument(record.project);
    for (const RecordedChange &change : changesAfter(record, revision)) {
        if (!setting.isEmpty() && !only.contains(change.key))
            continue;
        if (const std::optional<RevertLimit> limit = undoChange(document, now, change))
            limits.push_back(*limit);
    }
    Result<Project> earlier = parseProject(writeYaml(document), RecordText::tr("revision %1").arg(revision));
    if (!earlier)
        return earlier;
    keepLogins(record.project, *earlier, limits);
    QStringList secrets;
    for (const Revision &later : record.revisions)
        secrets += later.number > revision && setting.isEmpty() ? replacedSecrets(later) : QStringList();
    secrets.removeDuplicates();
    if (!secrets.isEmpty())
        limits.push_back(
            {RevertLimit::Kind::Secret,
             {},
             RecordText::tr("These secrets keep their new values: %1.").arg(secrets.join(QStringLiteral(", ")))});
    return sharedProject(*earlier);
}

Result<int> revisionToRevertTo(const ClusterRecord &record, int wanted, const QString &setting)
{
    const auto last = std::find_if(record.revisions.rbegin(), record.revisions.rend(), [&](const Revision &one) {
        return std::ranges::count(one.settings, setting, &RecordedChange::key) > 0;
    });
    if (!setting.isEmpty() && last == record.revisions.rend())
        return fail(
            ErrorKind::Usage,
            RecordText::tr("no recorded deployment of cluster %1 has changed %2")
                .arg(record.project.cluster, shortLine(setting)),
            RecordText::tr("Name the setting by its key, such as postgres.parameters.work_mem or postgres.users[bi]."));
    if (!setting.isEmpty() && wanted == 0)
        wanted = last->number - 1;
    const int revision = wanted == 0 ? record.latest().number - 1 : wanted;
    if (revision >= record.revisions.front().number && revision <= record.latest().number)
        return revision;
    if (wanted == 0)
        return fail(
            ErrorKind::Usage,
            RecordText::tr("the record of cluster %1 has no revision before the latest").arg(record.project.cluster));
    return fail(ErrorKind::Usage,
                RecordText::tr("the record of cluster %1 has no revision %2").arg(record.project.cluster).arg(wanted),
                RecordText::tr("Choose a revision from %1 to %2.")
                    .arg(record.revisions.front().number)
                    .arg(record.latest().number));
}

} // namespace

QString Revert::title() const
{
    return setting.isEmpty() ? RecordText::tr("Revert to revision %1").arg(revision)
                             : RecordText::tr("Revert one setting to revision %1").arg(revision);
}

QStringList Revert::limitLines() const
{
    QStringList lines;
    for (const RevertLimit &limit : limits)
        lines << limit.text;
    return lines;
}

Result<Revert> planRevert(const ClusterRecord &record, int revision, const Project &project,
                          const ProjectOrigin &origin, const FileContents &contents, const QString &setting)
{
    const Result<int> number = revisionToRevertTo(record, revision, setting);
    if (!number)
        return fail(number.error());
    Revert revert{*number, project};
    revert.setting = setting;
    const Result<Project> earlier = earlierProject(record, *number, setting, revert.limits);
    if (!earlier)
        return fail(earlier.error());
    const ProjectSettings now = settingsOf(record.project);
    const ProjectSettings then = settingsOf(*earlier);
    revert.changes = changesBetween(now, then);
    if (revert.changes.empty() && revert.limits.empty())
        return revert;
    if (revert.changes.empty())
        return fail(refusal("unsupported-change",
                            RecordText::tr("none of the changes since revision %1 can be reverted").arg(*number), {},
                            revert.limitLines().join(u'\n')));

    const QStringList keys = keysToTake(revert.changes);
    const Project ours = sharedProject(project, contents);
    Staleness staleness = stalenessOf(record, {ours, {}}, origin);
    std::erase_if(staleness.missed, [&](const MissedChange &change) { return keys.contains(change.key); });
    if (!staleness.missed.empty())
        return fail(staleFilesError(staleness, project.cluster));
    const Result<Project> reverted = takeSettings(project, *earlier, keys);
    if (!reverted)
        return fail(reverted.error());
    revert.project = *reverted;
    revert.project.acceptedWarnings = project.acceptedWarnings;
    revert.revertedDigest = digestOf(now);

    for (const RecordedChange &edit : changesBetween(now, settingsOf(ours))) {
        if (keys.contains(edit.key) && edit.after != then.value(edit.key))
            revert.replacedEdits.push_back({edit.key, edit.after, then.value(edit.key)});
        else if (!keys.contains(edit.key) && !(isPlaceholder(edit.before) && isPlaceholder(edit.after)))
            revert.keptEdits.push_back(edit);
    }
    for (const RecordedChange &change : revert.changes) {
        if (const std::optional<RevertLimit> limit = limitOfChange(change, *earlier))
            revert.limits.push_back(*limit);
    }
    revert.limits.push_back(
        {RevertLimit::Kind::Data,
         {},
         RecordText::tr("Data, expired backups and changes made outside the project are not restored.")});
    return revert;
}

} // namespace howdah
