#pragma once

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace howdah::test {

/// A deployment record as release 0.11.0 wrote it. `changes` has the settings of each revision after the first, as [key, before, after].
inline QByteArray formerRecord(const QString &project, const QList<QJsonArray> &changes = {})
{
    QJsonArray revisions;
    for (const QJsonArray &settings : QList<QJsonArray>{QJsonArray()} + changes) {
        const auto number = static_cast<int>(revisions.size() + 1);
        revisions.append(QJsonObject{{"number", number},
                                     {"id", QStringLiteral("r%1").arg(number)},
                                     {"who", "ada@laptop"},
                                     {"author", "ada"},
                                     {"when", "2026-12-01T10:00:00Z"},
                                     {"finished", true},
                                     {"settings", settings}});
    }
    return QJsonDocument(QJsonObject{{"format", 1}, {"salt", "salt"}, {"project", project}, {"revisions", revisions}})
        .toJson();
}

/// The project of plainProject() in format 1.
inline QString formerProjectText(const QString &further = {})
{
    return "howdah: 1\nid: 0b9f2a4e-6f0c-4e51-9d53-6a1b0c7d2e3f\ncluster: prod\nhosts:\n"
           "  - {name: pg1, address: 10.1.0.11, roles: [postgres, etcd]}\n"
           "  - {name: pg2, address: 10.1.0.12, roles: [postgres, etcd]}\n"
           "  - {name: pg3, address: 10.1.0.13, roles: [postgres, etcd]}\n"
           "  - {name: lb1, address: 10.1.0.20, roles: [haproxy]}\n"
           + further;
}

} // namespace howdah::test
