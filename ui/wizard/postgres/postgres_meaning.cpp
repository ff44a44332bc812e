#include "ui/wizard/postgres/postgres_meaning.h"

#include "core/project/availability/effective_patroni.h"
#include "core/project/availability/expected_failover.h"
#include "ui/widgets/text.h"
#include "ui/wizard/postgres/postgres_page.h"

namespace howdah::ui {

namespace {

QString percent(qint64 part, qint64 whole)
{
    return PostgresPage::tr("%1\u00a0%").arg(whole > 0 ? (part * 100 + whole / 2) / whole : 0);
}

Meaning memory(const Project &project, const std::optional<MemberSize> &size)
{
    Meaning meaning{PostgresPage::tr("Memory"), {}, {}};
    if (!size) {
        meaning.text = PostgresPage::tr(
            "Unknown until the hosts are checked. shared_buffers gets a quarter of the smallest host’s memory.");
        return meaning;
    }
    const QMap<QString, QString> set = tunedParameters(size->smallest, project.postgres);
    const auto shared = postgresSize(set.value(QStringLiteral("shared_buffers")), 8192);
    const auto work = postgresSize(set.value(QStringLiteral("work_mem")), 1024);
    const qint64 connections = set.value(QStringLiteral("max_connections")).toLongLong();
    const qint64 whole = size->smallest.memory;
    if (!shared || !work) {
        meaning.state = State::Unknown;
        meaning.text = PostgresPage::tr("shared_buffers or work_mem is not a valid size.");
        return meaning;
    }
    meaning.text =
        PostgresPage::tr("shared_buffers uses %1 of %2 on %3 (%4). Each sort can use %5 (work_mem), or %7 (%8) across "
                         "%6 connections.")
            .arg(sizeText(*shared), sizeText(whole), size->smallestMemory, percent(*shared, whole), sizeText(*work),
                 QString::number(connections), sizeText(*work * connections), percent(*work * connections, whole));
    // Beyond that the kernel's own and the files' cache have no room, and a host ends processes.
    if (*shared + *work * connections > whole / 10 * 8) {
        meaning.state = *shared > whole / 10 * 8 ? State::Problem : State::Warning;
        meaning.text += QLatin1Char(' ') + PostgresPage::tr("The total exceeds 80% of the host’s memory.");
    }
    return meaning;
}

Meaning leaderDies(const Project &project)
{
    const std::size_t members = project.withRole(Role::Postgres).size();
    if (members < 2)
        return {PostgresPage::tr("If the leader fails"),
                PostgresPage::tr("There is no replica to fail over to. Reads and writes stop until the host is back."),
                State::Warning};
    const ExpectedFailover expected = expectedFailover(effectivePatroni(project));
    return {PostgresPage::tr("Downtime on failover (RTO)"), expected.hostLoss + QLatin1Char(' ') + expected.crash, {}};
}

Meaning lostWrites(const Project &project)
{
    return {PostgresPage::tr("Data loss on failover (RPO)"),
            expectedFailover(effectivePatroni(project), project.postgres.parameters).dataLoss,
            {},
            true};
}

Meaning later(const Project &project)
{
    QStringList fixed{PostgresPage::tr("cluster name"), PostgresPage::tr("major version"),
                      PostgresPage::tr("data directory"), PostgresPage::tr("locale"), PostgresPage::tr("checksums")};
    Meaning meaning{PostgresPage::tr("Fixed settings"),
                    PostgresPage::tr("Cannot be changed after deployment: %1.").arg(fixed.join(QStringLiteral(", "))),
                    {}};
    if (!project.postgres.dataChecksums) {
        meaning.state = State::Warning;
        meaning.text +=
            QLatin1Char(' ')
            + PostgresPage::tr("Without checksums, corrupted pages go undetected and are copied into every backup.");
    }
    return meaning;
}

} // namespace

std::vector<Meaning> postgresMeanings(const Project &project, const std::optional<MemberSize> &size)
{
    return {lostWrites(project), leaderDies(project), memory(project, size), later(project)};
}

} // namespace howdah::ui
