#include "core/cluster/tables/table_health.h"

#include "core/cluster/ask_server.h"
#include "core/cluster/cluster_text.h"
#include "core/tools/host_script.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

#include <algorithm>

namespace howdah {

namespace {

constexpr int statisticsSeconds = 60;

/// The names in a SQL_ASCII database may be invalid UTF-8, which the JSON parser rejects.
QJsonObject statisticsObject(const QByteArray &output)
{
    return QJsonDocument::fromJson(QString::fromUtf8(output).toUtf8()).object();
}

std::optional<qint64> optionalCount(const QJsonValue &value)
{
    return value.isDouble() ? std::optional(std::max<qint64>(value.toInteger(), 0)) : std::nullopt;
}

qint64 statisticsCount(const QJsonValue &value)
{
    return optionalCount(value).value_or(0);
}

QDateTime statisticsTime(const QJsonValue &value)
{
    constexpr qint64 latest = qint64{1} << 36;
    return value.isDouble() ? QDateTime::fromSecsSinceEpoch(std::min(statisticsCount(value), latest)).toUTC()
                            : QDateTime();
}

TableStatistics tableStatisticsOf(const QJsonValue &row)
{
    return {.id = statisticsCount(row[u"id"]),
            .name = row[u"name"].toString(),
            .partitions = optionalCount(row[u"partitions"]),
            .bytes = statisticsCount(row[u"bytes"]),
            .growth = std::nullopt,
            .rows = optionalCount(row[u"rows"]),
            .deadRows = statisticsCount(row[u"dead"]),
            .deadToastRows = statisticsCount(row[u"toast_dead"]),
            .threshold = optionalCount(row[u"threshold"]),
            .vacuumed = statisticsTime(row[u"vacuumed"]),
            .analyzed = statisticsTime(row[u"analyzed"]),
            .xidAge = statisticsCount(row[u"xid_age"]),
            .multixactAge = statisticsCount(row[u"multixact_age"]),
            .isBehind = row[u"is_behind"].toBool(),
            .isAged = row[u"is_aged"].toBool(),
            .isDisabled = row[u"is_disabled"].toBool(),
            .isUncounted = row[u"is_uncounted"].toBool(),
            .isVacuuming = row[u"is_vacuuming"].toBool(),
            .isTemporary = row[u"is_temporary"].toBool()};
}

Command statisticsCommand(const Project &project, const QString &database, const char *sql, const QString &label)
{
    return Command::script(hostScript("in_database.sh"),
                           {QString::number(project.postgres.port), project.packages.repository.binDir, database,
                            QString::number(statisticsSeconds)})
        .as(QStringLiteral("postgres"))
        .withInput("\\set aged " + QByteArray::number(project.thresholds.agedWarning) + '\n' + hostScript(sql).toUtf8())
        .within(std::chrono::seconds(statisticsSeconds + 15))
        .shownAs(label);
}

Command indexUseCommand(const Project &project, const QString &database)
{
    return statisticsCommand(project, database, "index_use.sql", ClusterText::tr("read the index statistics"));
}

/// The project's first database, or another one with data.
QString defaultDatabase(const Project &project, const QStringList &databases)
{
    for (const auto &database : project.postgres.databases) {
        if (databases.contains(database.name))
            return database.name;
    }
    const auto other = std::ranges::find_if(databases, [](const QString &name) { return name != u"postgres"; });
    return other != databases.end() ? *other : QStringLiteral("postgres");
}

Result<> requireConnectable(const TableHealth &health, const QStringList &databases)
{
    const auto found = std::ranges::find(health.databases, health.database, &DatabaseAge::name);
    if (found != health.databases.end() && found->isConnectable)
        return {};
    return fail(ErrorKind::Usage,
                (found == health.databases.end() ? ClusterText::tr("Database “%1” does not exist on %2")
                                                 : ClusterText::tr("Database “%1” on %2 does not allow connections"))
                    .arg(health.database, health.member),
                ClusterText::tr("choose one of these databases: %1").arg(databases.mid(0, 20).join(u", ")));
}

class TableReader {
public:
    TableReader(const Project &project, const ClusterStatus &status, const MemberConnection &connect,
                const std::stop_token &stop)
        : project_(project), status_(status), connect_(connect), stop_(stop)
    {
        health.member = status.leader;
        health.limits = project.thresholds;
        health.hasOtherSite = status.site.has_value();
    }

    Result<> read()
    {
        if (status_.leader.isEmpty())
            return fail(ErrorKind::Connect,
                        ClusterText::tr("Could not read the table statistics: the cluster has no leader"),
                        ClusterText::tr("try again when a member is the leader"));
        const Result<std::shared_ptr<Transport>> leader = connect(status_.leader);
        if (!leader)
            return fail(leader.error());
        if (Result<> overview = readOverview(**leader); !overview)
            return overview;
        if (Result<> tables = add(addTableStatistics, **leader,
                                  statisticsCommand(project_, health.database, "table_statistics.sql",
                                                    ClusterText::tr("read the table statistics")));
            !tables)
            return tables;
        const Result<QByteArray> use = ask(**leader, indexUseCommand(project_, health.database));
        if (!use)
            return fail(use.error());
        addIndexUse(health, status_.leader, *use);
        for (const MemberStatus &member : status_.members) {
            if (member.name != status_.leader)
                addIndexUse(health, member.name, indexUseOf(member.name));
        }
        return {};
    }

    TableHealth health;
    QStringList databases;

private:
    [[nodiscard]] Result<std::shared_ptr<Transport>> connect(const QString &member) const
    {
        if (project_.findHost(member) == nullptr)
            return fail(ErrorKind::Connect, ClusterText::tr("Member %1 is not in the project").arg(member),
                        ClusterText::tr("open the current project file, or add the host"));
        if (status_.unreachable.contains(member))
            return fail(ErrorKind::Connect, ClusterText::tr("Member %1 is unreachable").arg(member),
                        ClusterText::tr("try again when its host responds"));
        return connect_(member);
    }

    [[nodiscard]] Result<QByteArray> ask(Transport &leader, const Command &command) const
    {
        Result<QByteArray> output = askServer(leader, health.member, command, stop_);
        // The evidence is in the server's language, so other languages keep the general advice.
        if (!output && output.error().evidence.contains(u"lock timeout"))
            output.error().hint = ClusterText::tr("a session has locked a system catalog; try again when it has ended");
        else if (!output && output.error().evidence.contains(u"statement timeout"))
            output.error().hint = ClusterText::tr("the time limit was reached; try again when the server is less busy");
        return output;
    }

    Result<> add(bool (*parse)(TableHealth &, const QByteArray &), Transport &leader, const Command &command)
    {
        const Result<QByteArray> output = ask(leader, command);
        if (!output)
            return fail(output.error());
        if (!parse(health, *output))
            return fail(ErrorKind::Parse,
                        ClusterText::tr("Could not parse the table statistics of %1").arg(health.member), {},
                        QString::fromUtf8(output->left(200)).trimmed());
        return {};
    }

    Result<> readOverview(Transport &leader)
    {
        if (Result<> added = add(addVacuumOverview, leader,
                                 statisticsCommand(project_, QStringLiteral("postgres"), "vacuum_overview.sql",
                                                   ClusterText::tr("list the databases and old transactions")));
            !added)
            return added;
        for (const DatabaseAge &database : health.databases) {
            if (database.isConnectable && !database.isTemplate)
                databases << database.name;
        }
        if (health.database.isEmpty())
            health.database = defaultDatabase(project_, databases);
        std::erase_if(health.holders, [this](const VacuumHolder &holder) {
            return holder.isLocal && holder.database != health.database;
        });
        return requireConnectable(health, databases);
    }

    /// Empty if the member cannot be read.
    [[nodiscard]] QByteArray indexUseOf(const QString &member) const
    {
        const Result<std::shared_ptr<Transport>> transport = connect(member);
        if (!transport)
            return {};
        return askServer(**transport, member, indexUseCommand(project_, health.database), stop_).value_or(QByteArray());
    }

    const Project &project_;
    const ClusterStatus &status_;
    const MemberConnection &connect_;
    const std::stop_token &stop_;
};

} // namespace

TableReading readTableHealth(const Project &project, const ClusterStatus &status, const QString &database,
                             const MemberConnection &connect, const std::stop_token &stop)
{
    TableReader reader(project, status, connect, stop);
    reader.health.database = database;
    if (const Result<> read = reader.read(); !read)
        return {reader.databases, reader.health.database, fail(read.error())};
    return {reader.databases, reader.health.database, reader.health};
}

bool addVacuumOverview(TableHealth &health, const QByteArray &output)
{
    const QJsonValue server = statisticsObject(output);
    health.isStandby = server[u"in_recovery"].toBool();
    health.autovacuum = server[u"autovacuum"].toBool();
    health.freezeMaxAge = server[u"freeze_max_age"].toInt();
    health.multixactFreezeMaxAge = server[u"multixact_freeze_max_age"].toInt();
    for (const QJsonValue row : server[u"databases"].toArray())
        health.databases.push_back({row[u"name"].toString(), row[u"connectable"].toBool(), row[u"template"].toBool(),
                                    statisticsCount(row[u"xid_age"]), statisticsCount(row[u"multixact_age"])});
    for (const QJsonValue row : server[u"holders"].toArray())
        health.holders.push_back({row[u"kind"].toString(), row[u"name"].toString(), row[u"user"].toString(),
                                  row[u"database"].toString(), optionalCount(row[u"seconds"]),
                                  statisticsCount(row[u"age"]), row[u"is_inactive"].toBool(),
                                  row[u"is_local"].toBool()});
    return !health.databases.empty();
}

bool addTableStatistics(TableHealth &health, const QByteArray &output)
{
    const QJsonValue database = statisticsObject(output);
    health.read = statisticsTime(database[u"now"]);
    health.identity = database[u"identity"].toString();
    const QJsonValue counts = database[u"counts"];
    health.counts = {statisticsCount(counts[u"tables"]),    statisticsCount(counts[u"behind"]),
                     statisticsCount(counts[u"aged"]),      statisticsCount(counts[u"disabled"]),
                     statisticsCount(counts[u"uncounted"]), statisticsCount(counts[u"unscanned"])};
    for (const QJsonValue pair : database[u"sizes"].toArray())
        health.sizes.insert(statisticsCount(pair[0]), statisticsCount(pair[1]));
    for (const QJsonValue row : database[u"tables"].toArray())
        health.tables.push_back(tableStatisticsOf(row));
    for (const QJsonValue row : database[u"indexes"].toArray()) {
        health.indexes.push_back({row[u"name"].toString(),
                                  row[u"table"].toString(),
                                  row[u"state"].toString(),
                                  statisticsCount(row[u"bytes"]),
                                  {}});
        for (const QJsonValue part : row[u"parts"].toArray())
            health.indexes.back().parts.push_back(part.toInteger());
    }
    return health.read.isValid() && counts.isObject();
}

void addIndexUse(TableHealth &health, const QString &member, const QByteArray &output)
{
    const QJsonValue use = statisticsObject(output);
    const QDateTime since = statisticsTime(use[u"since"]);
    const bool counts = use[u"counts"].toBool() && since.isValid();
    if (member == health.member) {
        health.tracksCounts = counts;
        health.countedSince = since;
    }
    (counts ? health.readMembers : health.unreadMembers) << member;
    if (counts && (!health.scansSince.isValid() || since > health.scansSince))
        health.scansSince = since;
    QSet<qint64> scanned;
    for (const QJsonValue index : use[u"scanned"].toArray())
        scanned.insert(index.toInteger());
    const auto isScanned = [&](qint64 part) { return scanned.contains(part); };
    std::erase_if(health.indexes, [&](const IndexFinding &index) {
        return index.state == u"unused" && (!health.knowsIndexUse() || std::ranges::any_of(index.parts, isScanned));
    });
}

} // namespace howdah
