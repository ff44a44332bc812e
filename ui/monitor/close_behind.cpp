#include "ui/monitor/close_behind.h"

#include <QDialog>

namespace howdah::ui {

void closeBehind(Background &work, QDialog &dialog)
{
    if (!work.isRunning()) {
        dialog.QDialog::reject();
        return;
    }
    const bool deletesItself = dialog.testAttribute(Qt::WA_DeleteOnClose);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.QDialog::reject();
    if (deletesItself)
        QObject::connect(&work, &Background::runningChanged, &dialog, &QObject::deleteLater);
}

} // namespace howdah::ui
