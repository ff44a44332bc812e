#include "ui/wizard/review/stale_files_card.h"

#include "core/plan/recipes/stale_files.h"
#include "core/record/local_origin.h"
#include "core/workflow/pull/merge_secrets.h"
#include "ui/document/sentence.h"
#include "ui/widgets/inline_question.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

/// The card must leave room for the page. The list of blockers has every line.
QString firstLinesOf(const QString &text)
{
    constexpr qsizetype most = 7;
    const QStringList lines = text.split(QLatin1Char('\n'));
    return lines.size() <= most ? text : (lines.mid(0, most - 1) << QString(QChar(0x2026))).join(QLatin1Char('\n'));
}

} // namespace

StaleFilesCard::StaleFilesCard(Workspace &workspace, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      refusal_(new InlineQuestion(Tone::Problem)),
      result_(new InlineQuestion(Tone::Ok))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(result_);
    column->addWidget(refusal_);
    const auto button = [this](InlineQuestion *card, const QString &text, auto action) {
        QPushButton *added = card->addButton(text);
        connect(added, &QPushButton::clicked, this, action);
        return added;
    };
    merge_ = button(refusal_, tr("Merge changes"), [this] { merge(); });
    overwrite_ = button(refusal_, tr("Overwrite changes…"), [this] { allowOverwriting(revision_); });
    keep_ = button(refusal_, tr("Do not overwrite"), [this] { allowOverwriting(0); });
    const auto closeResult = [this] {
        result_->hide();
        setVisible(!refusal_->isHidden());
    };
    button(result_, tr("Close"), closeResult);
    connect(&workspace_, &Workspace::wasReset, this, closeResult);
    connect(&workspace_.deployment, &Deployment::started, this, closeResult);
    connect(&work_, &Background::runningChanged, this, [this](bool running) { refusal_->setEnabled(!running); });
    connect(
        &workspace_.vault, &SecretVault::stored, this,
        [this] {
            if (std::exchange(awaitsVault_, false))
                Q_EMIT compareRequested();
        },
        Qt::QueuedConnection);
    refusal_->hide();
    closeResult();
}

void StaleFilesCard::setComparison(const std::shared_ptr<const ComparedPlan> &compared)
{
    refusal_->hide();
    if (compared) {
        const std::vector<Error> blocked = compared->error ? std::vector{*compared->error} : compared->plan.blocked;
        const auto refusal = std::ranges::find_if(blocked, isAboutStaleFiles);
        if (refusal != blocked.end()) {
            const FoundRecord found = recordIn(compared->facts, compared->project.cluster);
            showRefusal(*refusal, found.record ? found.record->latest().number : 1);
        } else if (compared->inputs.origin.overwriteUpTo > 0) {
            if (const std::optional<Error> overwritten =
                    staleFiles(compared->project, compared->facts, compared->inputs))
                showOverwriting(*overwritten);
        }
    }
    setVisible(!refusal_->isHidden() || !result_->isHidden());
}

void StaleFilesCard::showRefusal(const Error &refusal, int revision)
{
    revision_ = revision;
    refusal_->setTone(Tone::Problem);
    refusal_->setHeadline(sentence(workspace_.document.project(), refusal.what));
    refusal_->setEvidence(firstLinesOf(refusal.evidence));
    refusal_->setDetail(
        refusal.code == ErrorCode::unusableRecord
            ? tr("Overwrite the records only if you are sure that your project and secrets are current.")
            : tr("Merging copies these changes into your project and reads the current secrets from "
                 "the hosts. Your own changes are kept."));
    merge_->setVisible(refusal.code != ErrorCode::unusableRecord);
    overwrite_->setVisible(refusal.code != ErrorCode::outdatedSecrets);
    keep_->hide();
    refusal_->show();
}

void StaleFilesCard::showOverwriting(const Error &refusal)
{
    refusal_->setTone(Tone::Warn);
    refusal_->setHeadline(tr("This deployment overwrites changes that were deployed later."));
    refusal_->setEvidence(firstLinesOf(refusal.evidence));
    refusal_->setDetail(tr("Nothing is changed until you deploy."));
    merge_->hide();
    overwrite_->hide();
    keep_->show();
    refusal_->show();
}

void StaleFilesCard::allowOverwriting(int revision)
{
    workspace_.comparison.setOverwriteUpTo(revision);
    workspace_.comparison.clear();
    Q_EMIT compareRequested();
}

void StaleFilesCard::merge()
{
    if (work_.isRunning())
        return;
    const Project before = workspace_.document.project();
    work_.start(
        [before, file = workspace_.document.path(), access = workspace_.access()](const std::stop_token &stop) {
            return mergeProject(before, originOf(before.id, file), access.connect, access.knownHostsFile, stop);
        },
        [this, before](const Result<Pulled> &pulled) {
            if (pulled)
                takeMerged(before, *pulled);
            else
                showFailure(pulled.error());
        });
}

void StaleFilesCard::showFailure(const Error &error)
{
    result_->setTone(Tone::Problem);
    result_->setHeadline(tr("Could not merge the changes: %1").arg(error.what));
    result_->setEvidence(error.evidence);
    result_->setDetail(error.hint);
    result_->show();
    show();
}

void StaleFilesCard::takeMerged(const Project &before, const Pulled &pulled)
{
    const Result<MergedSecrets> secrets =
        workspace_.document.project() == before
            ? mergeSecrets(pulled, workspace_.vault.secrets())
            : fail(ErrorKind::Blocked, tr("the project was edited during the merge"), tr("Merge again."));
    if (!secrets) {
        showFailure(secrets.error());
        return;
    }
    rememberRevision(before.id, workspace_.document.path(), pulled.baseRevision());
    workspace_.document.edit(tr("Merge changes"), {}, [&](Project &project) { project = pulled.project; });
    awaitsVault_ = true;
    workspace_.vault.rewrite(secretsMerger(pulled));
    const bool hasConflicts = !pulled.staleness.of(MissedChange::Kind::Conflict).empty();
    result_->setTone(hasConflicts || !secrets->notes.isEmpty() ? Tone::Warn : Tone::Ok);
    result_->setHeadline(hasConflicts
                             ? tr("Conflicts remain. Use the cluster's values in your project, or overwrite them.")
                             : tr("The changes were merged into your project and secrets."));
    result_->setEvidence({});
    result_->setDetail((pulled.notes + secrets->notes).join(QLatin1Char('\n')));
    result_->show();
    workspace_.comparison.clear();
}

} // namespace howdah::ui
