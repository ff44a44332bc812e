#include "core/cluster/ask_server.h"

#include "core/cluster/cluster_text.h"
#include "core/facts/postgres/find_psql.h"

namespace howdah {

namespace {

constexpr auto askFunction =
    R"sh(export PGOPTIONS='-c statement_timeout=5s -c default_transaction_read_only=on -c search_path=pg_catalog'
export PGREQUIREPEER=postgres PGCONNECT_TIMEOUT=5 PGAPPNAME=howdah PGPORT="$1" PGDATABASE=postgres LC_ALL=C.UTF-8
ask() { "$psql" -XAtqw -h /var/run/postgresql -U postgres -v ON_ERROR_STOP=1 "$@"; }
)sh";

} // namespace

Command serverScript(const Project &project, const QString &script, const QString &input)
{
    return Command::script(findPsql(project.packages.repository.binDir) + QLatin1String(askFunction) + script,
                           {QString::number(project.postgres.port)})
        .as(QStringLiteral("postgres"))
        .withInput(input.toUtf8())
        .within(std::chrono::seconds(15));
}

Result<QByteArray> askServer(Transport &transport, const QString &member, const Command &command,
                             const std::stop_token &stop)
{
    const Result<CommandOutput> output = transport.run(command, stop);
    if (!output)
        return fail(output.error());
    if (output->status != 0)
        return fail(ErrorKind::RemoteExit, ClusterText::tr("PostgreSQL on %1 does not tell what it does").arg(member),
                    ClusterText::tr("see the member’s state and its log"), QString::fromUtf8(output->err).trimmed());
    return output->out;
}

} // namespace howdah
