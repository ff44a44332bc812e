#include "ui/start/path_field.h"

#include "core/base/home_path.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>

namespace howdah::ui {

PathField::PathField(const QString &name, const QString &filter, QWidget *parent)
    : QWidget(parent), name_(name), filter_(filter), field_(new QLineEdit)
{
    field_->setAccessibleName(name);
    field_->setMinimumWidth(160);
    auto *button = new QPushButton(tr("Choose…"));
    button->setAutoDefault(false);
    button->setAccessibleName(tr("Choose %1…").arg(name));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    row->addWidget(field_, 1);
    row->addWidget(button);
    setFocusProxy(field_);
    connect(field_, &QLineEdit::textChanged, this, [this] { Q_EMIT pathChanged(path()); });
    connect(button, &QPushButton::clicked, this, &PathField::choose);
}

QString PathField::path() const
{
    return expandHome(field_->text().trimmed());
}

QStringList PathField::paths() const
{
    QStringList paths;
    for (const QString &part : field_->text().split(QLatin1Char(';'))) {
        const QString text = part.trimmed();
        if (!text.isEmpty())
            paths << expandHome(text);
    }
    return paths;
}

void PathField::setPaths(const QStringList &paths)
{
    field_->setText(paths.join(QStringLiteral("; ")));
}

void PathField::setPlaceholder(const QString &text)
{
    field_->setPlaceholderText(text);
}

void PathField::choose()
{
    const QString before = isSeveral_ ? paths().value(0) : path();
    auto *dialog =
        new QFileDialog(this, name_, before.isEmpty() ? QDir::homePath() : QFileInfo(before).path(), filter_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(isSeveral_ ? QFileDialog::ExistingFiles : QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::filesSelected, this, &PathField::setPaths);
    dialog->open();
}

} // namespace howdah::ui
