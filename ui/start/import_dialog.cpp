#include "ui/start/import_dialog.h"

#include "ui/document/sentence.h"
#include "ui/start/import_preview.h"
#include "ui/start/path_field.h"
#include "ui/start/summary_view.h"
#include "ui/widgets/forms/form.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/text.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QDragEnterEvent>
#include <QFileInfo>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabWidget>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

/// The playbook's two files lie together, and one of them says little.
QStringList withTheOther(const QStringList &files)
{
    const QFileInfo one(files.value(0));
    QStringList others;
    if (files.size() == 1 && one.fileName() == QLatin1String("hosts.cfg"))
        others << QStringLiteral("group_vars/all/vars.yml") << QStringLiteral("vars.yml");
    else if (files.size() == 1 && one.fileName() == QLatin1String("vars.yml"))
        others << QStringLiteral("hosts.cfg") << QStringLiteral("../../hosts.cfg");
    for (const QString &name : others) {
        if (const QFileInfo other(one.dir(), name); other.isFile())
            return files + QStringList{QDir::cleanPath(other.filePath())};
    }
    return files;
}

} // namespace

ImportDialog::Reading ImportDialog::readFiles(const QStringList &files, const QString &cluster)
{
    // Files are called by their names here, without the way to them.
    const QString folder = QFileInfo(files.front()).path() + QLatin1Char('/');
    Reading reading{importFiles(files, cluster), {}};
    if (!reading.imported) {
        reading.imported.error().what.remove(folder);
        return reading;
    }
    QStringList &notes = reading.imported->notes;
    notes.prepend(tr("Read as %1.").arg(reading.imported->origin));
    if (const QString secrets = leftOutSecrets(*reading.imported); !secrets.isEmpty())
        notes << secrets;
    notes.replaceInStrings(folder, QString());
    for (const QString &path : files) {
        if (Result<importing::ForeignFile> file = importing::readForeignFile(path))
            reading.files.push_back(std::move(*file));
    }
    return reading;
}

ImportDialog::ImportDialog(QWidget *parent)
    : QDialog(parent),
      files_(new PathField(tr("files to import"), tr("All files (*)"))),
      cluster_(new QLineEdit),
      result_(new QStackedWidget),
      hint_(textLabel(
          tr("Choose or drop an Ansible inventory with its variables, a pigsty.yml, or a patroni.yml with the output "
             "of patronictl list. You can review the imported settings before the project is created."))),
      failure_(new InlineQuestion(Tone::Problem)),
      summary_(new SummaryView(tr("Imported settings"), tr("Notes"))),
      preview_(new ImportPreview)
{
    setProperty("helpTopic", QStringLiteral("import.md"));
    setWindowTitle(tr("Import an inventory or patroni.yml"));
    setWindowModality(Qt::WindowModal);
    setAcceptDrops(true);
    resize(860, 600);

    auto *form = new Form;
    form->addField(QStringLiteral("files"), tr("&Files"), files_);
    form->addField(QStringLiteral("cluster"), tr("C&luster"), cluster_);
    files_->setSeveral();
    cluster_->setPlaceholderText(tr("needed only if the files define several clusters"));
    hint_->setAlignment(Qt::AlignCenter);
    hint_->setForegroundRole(QPalette::PlaceholderText);
    auto *failurePage = new QWidget;
    auto *failureColumn = new QVBoxLayout(failurePage);
    failureColumn->setContentsMargins(0, 0, 0, 0);
    failureColumn->addWidget(failure_);
    failureColumn->addStretch(1);
    result_->addWidget(hint_);
    result_->addWidget(failurePage);
    auto *tabs = new QTabWidget;
    tabs->setDocumentMode(true);
    tabs->addTab(summary_, tr("&Summary"));
    tabs->addTab(preview_, tr("Side &by side"));
    result_->addWidget(tabs);

    auto *buttons = new QDialogButtonBox(this); // a default button must know its dialog
    make_ = buttons->addButton(tr("Create &project"), QDialogButtonBox::AcceptRole);
    make_->setDefault(true);
    make_->setEnabled(false);
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(16, 16, 16, 14);
    column->setSpacing(14);
    column->addWidget(form);
    column->addWidget(result_, 1);
    column->addWidget(buttons);

    // Typing a path is many changes.
    settle_.setSingleShot(true);
    settle_.setInterval(250);
    connect(&settle_, &QTimer::timeout, this, &ImportDialog::read);
    connect(files_, &PathField::pathChanged, this, [this] { settle_.start(); });
    connect(cluster_, &QLineEdit::textChanged, this, [this] { settle_.start(); });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, [this] {
        if (!project_)
            return;
        const Project project = *project_;
        accept();
        Q_EMIT imported(project);
    });
}

void ImportDialog::setFiles(const QStringList &files)
{
    files_->setPaths(files);
}

void ImportDialog::read()
{
    if (work_.isRunning()) {
        settle_.start();
        return;
    }
    project_.reset();
    make_->setEnabled(false);
    const QStringList files = withTheOther(files_->paths());
    if (files.isEmpty()) {
        result_->setCurrentIndex(0);
        return;
    }
    work_.start(
        [files, cluster = cluster_->text().trimmed()](const std::stop_token &) { return readFiles(files, cluster); },
        [this](const Reading &reading) { showResult(reading); });
}

void ImportDialog::showResult(const Reading &reading)
{
    const Result<ImportedProject> &result = reading.imported;
    if (settle_.isActive())
        return; // of files that are not the chosen ones any more
    if (!result) {
        failure_->setHeadline(sentence({}, result.error().what));
        failure_->setDetail(result.error().hint);
        failure_->setEvidence(result.error().evidence);
        result_->setCurrentIndex(1);
        return;
    }
    project_ = result->project;
    summary_->setContent(result->project, result->notes);
    preview_->setContent(reading.files, *result);
    result_->setCurrentIndex(2);
    make_->setEnabled(true);
}

void ImportDialog::dragEnterEvent(QDragEnterEvent *event)
{
    if (event->mimeData()->hasUrls())
        event->acceptProposedAction();
}

void ImportDialog::dropEvent(QDropEvent *event)
{
    QStringList files = files_->paths();
    for (const QUrl &url : event->mimeData()->urls()) {
        if (url.isLocalFile() && !files.contains(url.toLocalFile()))
            files << url.toLocalFile();
    }
    setFiles(files);
    event->acceptProposedAction();
}

} // namespace howdah::ui
