#include "app/howdahctl/commands/tables_command.h"

#include "app/howdahctl/commands/asked_cluster.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/table_text.h"
#include "app/howdahctl/terminal/console.h"

#include "core/cluster/tables/table_growth.h"
#include "core/cluster/tables/table_listing.h"
#include "core/cluster/tables/vacuum_verdict.h"

#include <QRegularExpression>

#include <memory>

namespace howdah::ctl {

namespace {

/// Any user of the database can name a table.
QStringList withoutControlCharacters(QStringList texts)
{
    static const QRegularExpression control(QStringLiteral("\\p{Cc}"));
    return texts.replaceInStrings(control, QStringLiteral("?"));
}

QString tableListingText(const QString &title, const TableListing &listing)
{
    std::vector<QStringList> rows{listing.headers};
    for (QString &header : rows.front())
        header = header.toUpper();
    for (const TableListing::Row &row : listing.rows)
        rows.push_back(withoutControlCharacters(row.cells));
    return QStringList{title, listing.rows.empty() ? listing.empty : tableText(rows), listing.note}.join(u'\n');
}

QString tableHealthText(const TableHealth &health)
{
    const VacuumVerdict verdict = vacuumVerdict(health);
    const QStringList head = QStringList{verdict.headline + u'.'} + verdict.findingTexts() + QStringList{verdict.basis};
    return QStringList{
        withoutControlCharacters(head).join(u"\n  "),
        tableListingText(QStringLiteral("Largest tables:"), tableListing(health, TableView::Largest, 10)),
        tableListingText(QStringLiteral("Fastest-growing tables:"), tableListing(health, TableView::Growing, 5)),
        tableListingText(QStringLiteral("Most dead rows:"), tableListing(health, TableView::DeadRows, 10)),
        tableListingText(QStringLiteral("Highest transaction ID age:"), tableListing(health, TableView::Oldest, 5)),
        tableListingText(QStringLiteral("Unused and invalid indexes:"), tableListing(health, TableView::Indexes, 20))}
        .join(u"\n\n");
}

int runTables(const CommonOptions &common, const QString &database)
{
    const Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    const auto connection = [&](const QString &member) -> Result<std::shared_ptr<Transport>> {
        if (std::shared_ptr<Transport> transport = asked->found.transports.value(member))
            return transport;
        return fail(asked->found.failures.value(member));
    };
    const Project &project = asked->session.project();
    Result<TableHealth> health =
        readTableHealth(project, asked->status, database, connection, asked->session.stop()).health;
    if (!health)
        return report(health.error());
    addGrowth(*health, project.id);
    if (common.json)
        setJsonResult(toJson(*health));
    else
        print(tableHealthText(*health));
    return Success;
}

} // namespace

void addTablesCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    const auto database = std::make_shared<QString>();
    CLI::App *command =
        app.add_subcommand("tables", "Show table sizes, dead rows, whether vacuum keeps up, and unused indexes");
    arguments.commonWithOutput(command, common);
    arguments.text(command, "--database", *database, "Database name (default: the first database in the project)",
                   databaseKind);
    command->footer("Reads only statistics, and locks no table. Growth is measured from an earlier reading on this "
                    "computer.\nThe exit code is 0 whenever the statistics were read; scripts can check \"verdict\" in "
                    "the JSON output.");
    command->callback([database, &common, &code] { code = runTables(common, *database); });
}

} // namespace howdah::ctl
