#include "app/howdahctl/commands/support_bundle_command.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"

#include "core/history/support/support_bundle.h"

#include <QJsonArray>

namespace howdah::ctl {

namespace {

int runSupportBundle(const CommonOptions &common, const QString &given, bool withStatements)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    const QString file = given.isEmpty() ? supportBundleName(session->project().cluster) : given;
    if (const Result<> absent = requireAbsent(file); !absent)
        return report(absent.error());
    const SupportBundle bundle =
        collectSupportBundle(session->project(), session->connect(),
                             {common.knownHostsFile, session->redactor(), withStatements}, session->stop());
    if (session->stop().stop_requested())
        return Interrupted;
    if (const Result<> saved = saveSupportBundle(bundle, file); !saved)
        return report(saved.error());
    for (const QString &line : bundle.missing)
        tell(QStringLiteral("howdahctl: missing: ") + line);
    setJsonResult({{QStringLiteral("file"), file},
                   {QStringLiteral("contents"), QJsonArray::fromStringList(bundle.files.keys())},
                   {QStringLiteral("missing"), QJsonArray::fromStringList(bundle.missing)}});
    if (!common.json)
        print(QStringLiteral(
                  "%1\nWrote %2. Nothing was sent. It has host names and addresses: read it before you share it.")
                  .arg(QStringList(bundle.files.keys()).join(u'\n'), file));
    return Success;
}

} // namespace

void addSupportBundleCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
{
    const auto file = std::make_shared<QString>();
    CLI::App *command = app.add_subcommand(
        "support-bundle", "Collect status, versions, configuration and logs into an archive, without secrets");
    arguments.commonWithOutput(command, common);
    arguments.text(command, "file", *file, "Archive to write (default: CLUSTER-support-TIME.tar.gz)", fileKind);
    const CLI::Option *statements =
        command->add_flag("--with-statements")->description("Keep the text of SQL statements in the logs");
    command->footer("Also works while the cluster is down. Hosts that do not respond are listed as missing.");
    command->callback(
        [file, statements, &common, &code] { code = runSupportBundle(common, *file, statements->count() > 0); });
}

} // namespace howdah::ctl
