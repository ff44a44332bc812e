#include "app/howdahctl/output/revision_text.h"

#include "core/record/change_text.h"

#include <QJsonArray>

namespace howdah::ctl {

namespace {

QStringList headedLines(const QString &heading, const QStringList &lines)
{
    return lines.isEmpty() ? lines : QStringList{(QStringList{heading} + lines).join(QStringLiteral("\n  "))};
}

QJsonArray settingChangesJson(const std::vector<RecordedChange> &changes)
{
    const auto value = [](const QString &text) { return text.isEmpty() ? QJsonValue() : QJsonValue(text); };
    QJsonArray all;
    for (const RecordedChange &change : changes)
        all.append(QJsonObject{{QStringLiteral("key"), change.key},
                               {QStringLiteral("before"), value(change.before)},
                               {QStringLiteral("after"), value(change.after)}});
    return all;
}

} // namespace

QString revisionsText(const ClusterRecord &record)
{
    QStringList all;
    for (const Revision &revision : record.revisions) {
        QStringList lines = QStringList{revisionText(revision)} + changeLines(revision.settings);
        if (const QString remark = revisionRemark(revision); !remark.isEmpty())
            lines << remark;
        all << lines.join(QStringLiteral("\n  "));
    }
    return all.join(u'\n');
}

QJsonObject revisionsJson(const ClusterRecord &record)
{
    QJsonArray all;
    for (const Revision &revision : record.revisions)
        all.append(QJsonObject{{QStringLiteral("number"), revision.number},
                               {QStringLiteral("who"), revision.who},
                               {QStringLiteral("when"), revision.when.toString(Qt::ISODate)},
                               {QStringLiteral("completed"), revision.finished},
                               {QStringLiteral("changes"), settingChangesJson(revision.settings)},
                               {QStringLiteral("secrets"), QJsonArray::fromStringList(replacedSecrets(revision))}});
    return {{QStringLiteral("revisions"), all}};
}

QString revertText(const Revert &revert)
{
    if (revert.changes.empty())
        return QStringLiteral("The last deployment has the settings of revision %1. Nothing was changed.")
            .arg(revert.revision);
    return (headedLines(revert.title(), changeLines(revert.changes))
            + headedLines(
                QStringLiteral("Your undeployed edits that are replaced (the previous file is kept as a copy)"),
                changeLines(revert.replacedEdits))
            + headedLines(QStringLiteral("Your undeployed edits that are deployed too"), changeLines(revert.keptEdits))
            + headedLines(QStringLiteral("Not undone"), revert.limitLines()))
               .join(u'\n')
           + u'\n';
}

QJsonObject revertJson(const Revert &revert)
{
    QJsonArray limits;
    for (const RevertLimit &limit : revert.limits)
        limits.append(QJsonObject{{QStringLiteral("kind"), name(limit.kind)},
                                  {QStringLiteral("key"), limit.key.isEmpty() ? QJsonValue() : QJsonValue(limit.key)},
                                  {QStringLiteral("what"), limit.text}});
    return {{QStringLiteral("revision"), revert.revision},
            {QStringLiteral("changes"), settingChangesJson(revert.changes)},
            {QStringLiteral("replaced_edits"), settingChangesJson(revert.replacedEdits)},
            {QStringLiteral("kept_edits"), settingChangesJson(revert.keptEdits)},
            {QStringLiteral("not_undone"), limits}};
}

} // namespace howdah::ctl
