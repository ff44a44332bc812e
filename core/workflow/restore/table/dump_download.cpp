#include "core/workflow/restore/table/dump_download.h"

#include "core/project/monitoring/alert_limits.h"
#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QTemporaryFile>

#include <unistd.h>

namespace howdah {

namespace {

QString partialDumpName(const QString &file)
{
    return file + QStringLiteral(".partial-XXXXXX");
}

Error unwritableDump(ErrorKind kind, const QString &file, const QString &why)
{
    return {kind, WorkflowText::tr("cannot write %1: %2").arg(file, why), {}, {}};
}

} // namespace

Result<> checkDumpFile(const QString &file)
{
    if (const QFileInfo info(file); info.exists() || info.isSymLink())
        return fail(ErrorKind::Usage, WorkflowText::tr("%1 already exists").arg(file),
                    WorkflowText::tr("Choose another file name; Howdah does not overwrite a file."));
    QTemporaryFile trial(partialDumpName(file));
    if (!trial.open())
        return fail(unwritableDump(ErrorKind::Usage, file, trial.errorString()));
    return {};
}

Result<> downloadDump(Transport &transport, const QString &remote, const QByteArray &sha256, const QString &local,
                      const std::stop_token &stop)
{
    QTemporaryFile file(partialDumpName(local));
    if (!file.open())
        return fail(unwritableDump(ErrorKind::Io, local, file.errorString()));
    std::stop_source transfer;
    const std::stop_callback forward(stop, [&transfer] { transfer.request_stop(); });
    QCryptographicHash hash(QCryptographicHash::Sha256);
    QString writeError;
    const OutputSink sink = [&](Stream stream, const QByteArray &bytes) {
        if (stream != Stream::Out || !writeError.isEmpty())
            return;
        hash.addData(bytes);
        if (file.write(bytes) != bytes.size()) {
            writeError = file.errorString();
            transfer.request_stop();
        }
    };
    const Result<CommandOutput> output = transport.run(
        Command::program({QStringLiteral("cat"), remote})
            .as(QStringLiteral("postgres"))
            .within(noTimeLimit)
            .startedBy(hostScript("run_while_advancing.sh"), {QString::number(AlertLimits().stallSeconds), QString()}),
        transfer.get_token(), sink);
    if (!writeError.isEmpty())
        return fail(unwritableDump(ErrorKind::Io, local, writeError));
    if (!output)
        return fail(output.error());
    if (hash.result().toHex() != sha256)
        return fail(ErrorKind::RemoteExit, WorkflowText::tr("the downloaded dump has a wrong checksum"), {},
                    QString::fromUtf8(output->err).trimmed());
    if (!file.flush() || fsync(file.handle()) != 0)
        return fail(unwritableDump(ErrorKind::Io, local, qt_error_string()));
    if (!file.rename(local))
        return fail(unwritableDump(ErrorKind::Io, local, file.errorString()));
    file.setAutoRemove(false);
    return {};
}

} // namespace howdah
