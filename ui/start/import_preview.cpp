#include "ui/start/import_preview.h"

#include "core/import/hidden_secrets.h"
#include "core/project/file/project_file.h"
#include "ui/widgets/card.h"
#include "ui/widgets/viewers/code_view.h"
#include "ui/widgets/viewers/syntax.h"

#include <QComboBox>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QSignalBlocker>
#include <QSplitter>

namespace howdah::ui {

namespace {

CodeView *codeView(const QString &name)
{
    auto *view = new CodeView(CodeView::Gutter::After);
    view->setAccessibleName(name);
    view->setFrameShape(QFrame::NoFrame);
    return view;
}

void fill(CodeView &view, const QString &name, const QString &text)
{
    view.setRows(wholeFile({name, text, text, {}}), highlight(text, name));
}

/// Inventories have any name, or none that says how they are written.
QString colouredAs(const importing::ForeignFile &file)
{
    return syntaxOf(file.name).isEmpty() ? QStringLiteral("pgbackrest.conf") : file.name;
}

} // namespace

ImportPreview::ImportPreview(QWidget *parent)
    : QWidget(parent), file_(new QComboBox), source_(codeView(tr("Source file"))), result_(codeView(tr("Project")))
{
    file_->setAccessibleName(tr("File to show"));
    auto *source = new Card(tr("Source file"));
    source->addToHead(file_);
    source->fill(source_);
    auto *result = new Card(tr("Project"));
    result->fill(result_);
    auto *both = new QSplitter;
    both->setChildrenCollapsible(false);
    both->setHandleWidth(12);
    both->addWidget(source);
    both->addWidget(result);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(both);
    connect(file_, &QComboBox::currentIndexChanged, this, &ImportPreview::showFile);
}

void ImportPreview::setContent(const std::vector<importing::ForeignFile> &files, const ImportedProject &imported)
{
    files_.clear();
    {
        const QSignalBlocker blocker(file_);
        file_->clear();
        for (const importing::ForeignFile &file : files) {
            files_.push_back({file.name, withoutSecrets(QString::fromUtf8(file.text), imported.secrets).toUtf8()});
            file_->addItem(QFileInfo(file.name).fileName());
        }
        file_->setVisible(files.size() > 1);
    }
    fill(*result_, QStringLiteral("project.yml"), QString::fromUtf8(formatProject(imported.project)));
    showFile();
}

void ImportPreview::showFile()
{
    const auto index = static_cast<std::size_t>(file_->currentIndex());
    if (file_->currentIndex() >= 0 && index < files_.size())
        fill(*source_, colouredAs(files_[index]), QString::fromUtf8(files_[index].text));
}

} // namespace howdah::ui
