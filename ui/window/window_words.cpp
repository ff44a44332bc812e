#include "ui/window/window_words.h"

#include "ui/document/secrets/secret_vault.h"

#include <QCoreApplication>
#include <QMimeData>
#include <QUrl>

namespace howdah::ui {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::MainWindow)
};

} // namespace

QString droppedProject(const QMimeData *data)
{
    const QList<QUrl> urls = data->urls();
    return urls.size() == 1 && urls.first().isLocalFile() && urls.first().fileName().endsWith(QLatin1String(".howdah"))
               ? urls.first().toLocalFile()
               : QString();
}

QString secretsLine(const QString &store)
{
    if (store.endsWith(QLatin1String(".sealed")))
        return Words::tr("Secrets: encrypted file");
    return store.isEmpty() ? Words::tr("Secrets") : Words::tr("Secrets: %1").arg(store);
}

QString secretsNote(const SecretVault &vault)
{
    if (vault.status() == SecretVault::Status::Refused)
        return vault.needs() == StoreNeed::Nothing ? Words::tr("unreachable") : Words::tr("passphrase required");
    return vault.status() == SecretVault::Status::Busy ? Words::tr("reading or writing")
                                                       : Words::tr("never in the project file");
}

QString workLine(const QStringList &titles)
{
    return titles.isEmpty() ? QString() : Words::tr("In progress: %1").arg(titles.last());
}

} // namespace howdah::ui
