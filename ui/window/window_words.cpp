#include "ui/window/window_words.h"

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

QString workLine(const QStringList &titles)
{
    return titles.isEmpty() ? QString() : Words::tr("In progress: %1").arg(titles.last());
}

} // namespace howdah::ui
