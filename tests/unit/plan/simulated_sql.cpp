// What the SQL of a plan does to simulated servers.
#include "tests/unit/plan/simulation.h"

#include "core/plan/context.h"
#include "tests/unit/plan/simulated_pooler.h"

#include <QRegularExpression>

namespace howdah::test {

namespace {

QString between(const QString &text, const QString &from, const QString &to)
{
    const QRegularExpression pattern(QRegularExpression::escape(from) + "(.*?)" + QRegularExpression::escape(to));
    return pattern.match(text).captured(1);
}

} // namespace

void Simulation::psql(const QStringList &argv, const QByteArray &sql)
{
    const QString text = QString::fromUtf8(sql);
    const QString &database = argv[argv.indexOf("-d") + 1];
    for (HostFacts &host : facts) {
        PostgresFacts *server = host.postgres.found();
        if (server == nullptr)
            continue;
        simulatePoolerSql(*server, text);
        if (text.contains("CREATE ROLE"))
            server->roles << between(text, "rolname = '", "'");
        if (text.contains("CREATE TABLESPACE")) {
            const QString name = between(text, "LOCATION %L', '", "'");
            server->tablespaces.insert(name, between(text, name + "', '", "'"));
            if (text.contains("TO PUBLIC"))
                server->publicTablespaces << name;
        }
        static const QRegularExpression password("(?:ALTER|CREATE) ROLE \"(\\S+)\" .*PASSWORD '(.+)';");
        if (const QRegularExpressionMatch match = password.match(text); match.hasMatch())
            server->passwords.insert(match.captured(1), seenOf(Secret(match.captured(2)), match.captured(1)));
        if (text.contains("CREATE DATABASE") && !text.contains("CREATE ROLE")) {
            const QString name = between(text, "OWNER %I', '", "'");
            const auto isIt = [&](const DatabaseFact &fact) { return fact.name == name; };
            if (auto &all = server->databases; std::ranges::none_of(all, isIt))
                all.push_back({name, between(text, name + "', '", "'"), QStringList{"plpgsql"}});
        }
        static const QRegularExpression extension("CREATE EXTENSION IF NOT EXISTS \"(\\S+)\" CASCADE");
        for (DatabaseFact &fact : server->databases) {
            for (auto it = extension.globalMatch(text); fact.name == database && it.hasNext();)
                *fact.extensions.found() << it.next().captured(1);
        }
    }
}

} // namespace howdah::test
