#include "ui/window/project_files.h"

#include "core/project/file/project_file.h"
#include "ui/document/files/file_cards.h"
#include "ui/widgets/confirmation.h"
#include "ui/widgets/forms/open_editor.h"
#include "ui/widgets/inline_question.h"
#include "ui/window/notice_area.h"

#include <QAbstractButton>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QPushButton>
#include <QStandardPaths>

namespace howdah::ui {

namespace {

QString suggestedPath(const ProjectDocument &document)
{
    if (!document.path().isEmpty())
        return document.path();
    QString folder = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    if (!QFileInfo(folder)
             .isDir()) // not every desktop has one; then the dialog would begin wherever the program was started
        folder = QDir::homePath();
    const QString name = document.project().cluster.isEmpty() ? QStringLiteral("cluster") : document.project().cluster;
    return QStringLiteral("%1/%2.howdah").arg(folder, name);
}

/// An old key is carried over, and goes without a loss.
QStringList linesThatWouldGo(const ProjectDocument &document)
{
    QStringList lines;
    for (const Finding &finding : document.passedOver()) {
        if (finding.severity == Severity::Problem)
            lines << finding.text;
    }
    return lines;
}

QString recoveryFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + QStringLiteral("/recovery");
}

} // namespace

ProjectFiles::ProjectFiles(Workspace &workspace, RecentProjects &recent, NoticeArea &notices, QWidget *window)
    : QObject(window),
      workspace_(workspace),
      recent_(recent),
      notices_(notices),
      window_(window),
      watch_(workspace.document),
      recovery_(std::make_unique<RecoveryCopy>(workspace.document, recoveryFolder())),
      exit_(recoveryFolder())
{
    connect(&workspace.operations, &Operations::changed, this, &ProjectFiles::noteRuns);
    connect(&workspace.deployment, &Run::started, this, &ProjectFiles::noteRuns);
    connect(&workspace.deployment, &Run::finished, this, &ProjectFiles::noteRuns, Qt::QueuedConnection);
    connect(&watch_, &FileWatch::changedOnDisk, this, &ProjectFiles::askAboutChange);
    connect(&watch_, &FileWatch::removedFromDisk, this, [this](const QString &path) {
        notices_.showError(Error{ErrorKind::Io,
                                 tr("%1 no longer exists.").arg(path),
                                 tr("The project is still open in this window. Save it to recreate the file."),
                                 {}});
    });
    connect(recovery_.get(), &RecoveryCopy::failed, &notices_, &NoticeArea::showError);
}

void ProjectFiles::chooseFile()
{
    auto *dialog = new QFileDialog(window_, tr("Open project"), {}, tr("Howdah projects (*.howdah)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &ProjectFiles::fileChosen);
    dialog->open();
}

void ProjectFiles::open(const QString &path, bool readOnly)
{
    const QString absolute = QFileInfo(path).absoluteFilePath();
    const std::optional<ProjectReading> reading = read(absolute);
    if (!reading)
        return;
    notices_.clear();
    readOnly_ = readOnly;
    workspace_.reset(reading->project, absolute, false);
    takePassedOver(*reading, absolute);
    recent_.add(describeProject(reading->project, absolute));
    if (readOnly)
        lock_.release();
    else
        lock(absolute);
    Q_EMIT opened();
}

std::optional<ProjectReading> ProjectFiles::read(const QString &path)
{
    const Result<ProjectReading> reading = readProject(path);
    if (!reading) {
        notices_.showError(reading.error());
        return std::nullopt;
    }
    for (const ReadFault &fault : reading->faults) {
        if (isInTheWay(fault.finding, Purpose::Tend)) {
            notices_.showError(fault.error);
            return std::nullopt;
        }
    }
    return *reading;
}

void ProjectFiles::takePassedOver(const ProjectReading &reading, const QString &path)
{
    workspace_.document.setPassedOver(findingsOf(reading));
    delete notUnderstood_;
    const QStringList lines = linesThatWouldGo(workspace_.document);
    if (!lines.isEmpty())
        notUnderstood_ =
            notices_.showError({ErrorKind::Usage,
                                tr("%n line(s) in %1 could not be parsed.", nullptr, static_cast<int>(lines.size()))
                                    .arg(QFileInfo(path).fileName()),
                                tr("You can monitor and manage the cluster, but not deploy. Correct the file in a text "
                                   "editor; Howdah detects the change."),
                                lines.join(QLatin1Char('\n'))});
}

void ProjectFiles::begin(const Project &project, bool modified, bool readOnly)
{
    notices_.clear();
    readOnly_ = readOnly;
    lock_.release();
    workspace_.reset(project, {}, modified);
    Q_EMIT opened();
}

void ProjectFiles::end()
{
    notices_.clear();
    lock_.release();
    workspace_.reset(newProject(), {}, false);
}

void ProjectFiles::save(const std::function<void()> &then)
{
    takeTyped(*window_);
    if (workspace_.document.path().isEmpty() || readOnly_)
        saveAs(then);
    else if (watch_.isForeign())
        askToOverwrite(
            tr("Changed by another program"), tr("%1 has changed on disk since it was loaded."),
            tr("Overwriting the file discards those changes. Save under another name to keep both versions."), then);
    else if (const QStringList lines = linesThatWouldGo(workspace_.document); !lines.isEmpty())
        askToOverwrite(tr("Unrecognized lines"), tr("%1 contains lines that could not be parsed."),
                       tr("Overwriting the file discards these lines. Save under another name to keep both versions.")
                           + QStringLiteral("\n\n") + lines.join(QLatin1Char('\n')),
                       then);
    else
        write(workspace_.document.path(), then);
}

void ProjectFiles::ensureSaved(const std::function<void()> &then)
{
    const ProjectDocument &document = workspace_.document;
    if (document.isModified() || !QFileInfo::exists(document.path()) || watch_.isForeign())
        save(then);
    else
        then();
}

void ProjectFiles::askToOverwrite(const QString &title, const QString &what, const QString &loss,
                                  const std::function<void()> &then)
{
    const QString path = workspace_.document.path();
    auto *question = new Confirmation(title, what.arg(QFileInfo(path).fileName()), loss, window_);
    QPushButton *copy = question->addAnswer(tr("Save as…"));
    QPushButton *overwrite = question->addDiscard(tr("Overwrite"));
    question->setDefaultButton(copy);
    connect(copy, &QPushButton::clicked, this, [this, then] { saveAs(then); });
    connect(overwrite, &QPushButton::clicked, this, [this, path, then] { write(path, then); });
    question->open();
}

void ProjectFiles::saveAs(const std::function<void()> &then)
{
    takeTyped(*window_);
    auto *dialog = new QFileDialog(window_, tr("Save project"), suggestedPath(workspace_.document),
                                   tr("Howdah projects (*.howdah)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("howdah"));
    dialog->selectFile(QFileInfo(suggestedPath(workspace_.document)).fileName());
    connect(dialog, &QFileDialog::fileSelected, this, [this, then](const QString &path) { write(path, then); });
    dialog->open();
}

void ProjectFiles::leave(const std::function<void()> &then)
{
    takeTyped(*window_);
    if (!workspace_.document.isModified()) {
        then();
        return;
    }
    auto *question = new Confirmation(tr("Unsaved changes"),
                                      tr("%1 has unsaved changes.").arg(workspace_.document.title()), {}, window_);
    QPushButton *keep = question->addAnswer(tr("&Save"));
    question->setDefaultButton(keep);
    connect(keep, &QPushButton::clicked, this, [this, then] { save(then); });
    connect(question->addDiscard(tr("&Discard")), &QPushButton::clicked, this, then);
    question->open();
}

void ProjectFiles::noteRuns()
{
    QStringList runs = workspace_.operations.titles();
    if (workspace_.deployment.isRunning())
        runs << workspace_.deployment.title();
    runs.removeDuplicates();
    exit_.note(workspace_.document.project().cluster, runs);
}

void ProjectFiles::reportAbnormalExits()
{
    const std::vector<AbnormalExit> exits = ExitMark::takeLeft(recoveryFolder());
    if (exits.empty())
        return;
    QStringList lines;
    for (const AbnormalExit &exit : exits) {
        if (!exit.runs.isEmpty())
            lines << tr("Interrupted on cluster %1: %2. Open the cluster; Monitor shows what is left to do.")
                         .arg(exit.cluster, exit.runs.join(QStringLiteral("; ")));
    }
    auto *card = new InlineQuestion(lines.isEmpty() ? Tone::Neutral : Tone::Warn);
    card->setObjectName(QStringLiteral("abnormalExit"));
    card->setButtonsInRow();
    card->setHeadline(tr("Howdah did not exit normally the last time."));
    card->setDetail(lines.isEmpty() ? tr("No operation was running.") : lines.join(u'\n'));
    connect(card->addButton(tr("Dismiss")), &QPushButton::clicked, card, &QObject::deleteLater);
    notices_.addCard(card);
}

void ProjectFiles::offerRecovery()
{
    reportAbnormalExits();
    for (const RecoveredProject &recovered : RecoveryCopy::left(recoveryFolder())) {
        auto *card = new RecoveryCard(recovered);
        notices_.addPassing(card);
        connect(card, &RecoveryCard::openRequested, this, [this, recovered] {
            RecoveryCopy::discard(recovered);
            notices_.clear();
            readOnly_ = false;
            workspace_.reset(recovered.project, recovered.path, true);
            if (const Result<ProjectReading> reading = readProject(recovered.path))
                takePassedOver(*reading, recovered.path);
            if (!recovered.path.isEmpty())
                lock(recovered.path);
            Q_EMIT opened();
        });
        connect(card, &RecoveryCard::discardRequested, this, [card, recovered] {
            RecoveryCopy::discard(recovered);
            card->deleteLater();
        });
    }
}

void ProjectFiles::lock(const QString &path)
{
    const std::optional<LockHolder> holder = lock_.take(path);
    if (!holder)
        return;
    auto *card = new LockedCard(QFileInfo(path).completeBaseName(), *holder);
    notices_.addPassing(card);
    connect(card, &LockedCard::readOnlyRequested, this, [this, card] {
        readOnly_ = true;
        card->deleteLater();
        Q_EMIT opened();
    });
    connect(card, &LockedCard::goOnRequested, this, [this, card, path] {
        lock_.takeOver(path);
        card->deleteLater();
    });
}

void ProjectFiles::write(const QString &path, const std::function<void()> &then)
{
    const bool moved = path != workspace_.document.path();
    if (Result<> done = workspace_.document.save(path); !done) {
        notices_.showError(done.error());
        return;
    }
    delete changed_; // what was on the disk is not there any more
    delete notUnderstood_;
    readOnly_ = false;
    if (moved)
        lock(path);
    recent_.add(describeProject(workspace_.document.project(), path));
    Q_EMIT saved();
    if (then)
        then();
}

void ProjectFiles::askAboutChange(const QString &path)
{
    delete changed_;
    auto *card = new ChangedOnDiskCard(path, watch_.difference(), workspace_.document.isModified());
    changed_ = card;
    notices_.addPassing(card);
    connect(&workspace_.document, &ProjectDocument::modifiedChanged, card, &ChangedOnDiskCard::setModified);
    connect(card, &ChangedOnDiskCard::reloadRequested, this, [this, card, path] {
        card->deleteLater();
        const std::optional<ProjectReading> reading = read(path);
        if (!reading)
            return;
        workspace_.document.reset(reading->project, path);
        takePassedOver(*reading, path);
    });
    connect(card, &ChangedOnDiskCard::keepAsCopyRequested, this, [this, card] {
        watch_.acknowledge();
        saveAs([card = QPointer<QWidget>(card)] {
            if (card)
                card->deleteLater();
        });
    });
}

} // namespace howdah::ui
