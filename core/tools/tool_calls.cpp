#include "core/tools/tool_calls.h"

#include "core/tools/host_script.h"

namespace howdah {

namespace {

Command callAsPostgres(const QStringList &words)
{
    return Command::program(words).as(QStringLiteral("postgres"));
}

Command inMaintenanceSession(int port, const QStringList &words)
{
    return callAsPostgres(words).startedBy(hostScript("in_maintenance_session.sh"), {QString::number(port)});
}

} // namespace

Command psqlCall(const QString &binDir, int port, const QString &database)
{
    return inMaintenanceSession(port, {binDir + QStringLiteral("/psql"), QStringLiteral("-X"), QStringLiteral("-q"),
                                       QStringLiteral("-v"), QStringLiteral("ON_ERROR_STOP=1"), QStringLiteral("-h"),
                                       QStringLiteral("/var/run/postgresql"), QStringLiteral("-p"),
                                       QString::number(port), QStringLiteral("-d"), database});
}

Command pgbackrestCall(const QString &stanza, int port, const QStringList &arguments, const QStringList &launcher)
{
    return inMaintenanceSession(
        port, launcher + QStringList{QStringLiteral("pgbackrest"), QStringLiteral("--stanza=") + stanza} + arguments);
}

Command patronictlCall(const QString &config, const QStringList &arguments)
{
    return callAsPostgres(QStringList{QStringLiteral("timeout"), QStringLiteral("30"), QStringLiteral("patronictl"),
                                      QStringLiteral("-c"), config}
                          + arguments);
}

} // namespace howdah
