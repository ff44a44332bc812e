#include "core/facts/live/operation_facts.h"

#include "core/base/line_splitter.h"
#include "core/facts/sections.h"

#include <QJsonDocument>
#include <QJsonValue>

namespace howdah {

namespace {

QString shownField(const QString &field)
{
    return printable(field.left(100));
}

QDateTime utcField(const QString &field)
{
    return QDateTime::fromString(field, Qt::ISODate).toUTC();
}

} // namespace

OperationFacts parseOperations(const Sections &sections)
{
    OperationFacts facts;
    for (const QByteArray &record : sections.all("run")) {
        // token, keeper, sshd, since, task, user, computer, place, process, activity, interrupted hosts
        const QStringList fields = text(record).split(u'\n');
        const QStringList activity = shownField(fields.value(9)).split(u' ');
        if (activity.size() > 1)
            facts.runs.push_back({activity[0], activity[1], activity.value(2), shownField(fields[5] + u'@' + fields[6]),
                                  utcField(fields[3]), shownField(fields.value(10)).split(u' ', Qt::SkipEmptyParts)});
    }
    if (const std::optional<QByteArray> fields = sections.find("last-deployment")) {
        // A record that cannot be read is neither absent nor finished.
        const QJsonDocument last = QJsonDocument::fromJson('{' + lines(*fields).join(',') + '}');
        facts.deployment = DeploymentFact{last[u"finished"].toBool(), shownField(last[u"who"].toString()),
                                          utcField(last[u"when"].toString())};
    }
    for (const QByteArray &line : lines(sections.body("deployed-names")))
        facts.deployedNames << text(line).section(u' ', -1).section(u'"', -1);
    if (const std::optional<QByteArray> state = sections.find("upgrade-state")) {
        const QJsonDocument json = QJsonDocument::fromJson(*state);
        facts.upgrade = UpgradeFact{json[u"rollback"].toBool(), json[u"phase"].toString() == u"serving"};
    }
    if (const std::optional<QByteArray> answer = sections.find("migration")) {
        QVariantMap merged;
        for (const QByteArray &line : answer->split('\n'))
            merged.insert(QJsonDocument::fromJson(line).object().toVariantMap());
        facts.migration = QJsonObject::fromVariantMap(merged);
    }
    return facts;
}

} // namespace howdah
