#include "tests/unit/plan/simulated_users.h"

#include "core/plan/recipes/users/access_state.h"
#include "core/tools/host_script.h"
#include "tests/unit/plan/plan_fixture.h"

#include <QJsonDocument>

namespace howdah::test {

namespace {

void recordAccess(PostgresFacts &server, const QJsonObject &wanted)
{
    const QJsonObject before = QJsonDocument::fromJson(server.accessRecord.toUtf8()).object();
    QJsonObject roles;
    for (const QString &name : before["roles"].toObject().keys() + wanted["roles"].toObject().keys()) {
        QJsonObject items = wanted["roles"][name].toObject();
        if (items.isEmpty() && before["roles"][name]["items"].toObject().contains("owner"))
            items = {{"login", "on"}, {"owner", "on"}};
        if (!items.contains("login") && before["roles"][name]["items"].toObject().contains("login"))
            items.insert("login", "off");
        if (!items.isEmpty())
            roles.insert(name, QJsonObject{{"oid", 1}, {"items", items}});
        server.roleIds.insert(name, 1);
        server.roles << name;
    }
    server.roles.removeDuplicates();
    QJsonObject databases = before["databases"].toObject();
    for (const QString &name : wanted["databases"].toObject().keys())
        databases.insert(name, QJsonObject{{"oid", 0}, {"items", wanted["databases"][name]}});
    server.accessRecord =
        QJsonDocument(QJsonObject{{"format", 1}, {"roles", roles}, {"databases", databases}}).toJson();
}

} // namespace

bool simulateUsers(ClusterFacts &facts, const Command &command)
{
    const QStringList argv = command.argv();
    if (!argv.contains("access.main"))
        return argv.contains(hostScript("await_access_rules.sh")) || argv.contains(hostScript("reconnect_pooler.sh"));
    const QByteArrayList lines = command.input().split('\n');
    const QJsonObject verifiers = QJsonDocument::fromJson(lines.value(1)).object();
    for (HostFacts &host : facts) {
        PostgresFacts *server = host.postgres.found();
        if (server == nullptr)
            continue;
        if (!command.hasInput()) {
            server->disabledSessions.clear();
            continue;
        }
        recordAccess(*server, QJsonDocument::fromJson(lines.first()).object());
        for (const QString &login : verifiers.keys())
            server->passwords.insert(login, seenOf(Secret(verifiers[login].toString()), login));
    }
    return true;
}

} // namespace howdah::test
