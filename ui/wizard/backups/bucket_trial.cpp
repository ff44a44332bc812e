#include "ui/wizard/backups/bucket_trial.h"

#include "core/facts/gather.h"
#include "core/preflight/backup/store_probe.h"
#include "core/project/aws_s3.h"
#include "core/project/required_secrets.h"
#include "ui/document/tested_repositories.h"
#include "ui/widgets/forms/finished_entry.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QLineEdit>
#include <QRegularExpression>

#include <algorithm>
#include <thread>

namespace howdah::ui {

namespace {

struct Found {
    TrialResult result;
    std::optional<Result<HostFacts>> facts; ///< what the host said of itself on the way
};

Found tryBucket(const Project &project, const Host &host, const HostAddress &address, const Secrets &secrets,
                const TransportFactory &connect, const std::stop_token &stop)
{
    Found found;
    found.result.host = host.name;
    found.result.settings = project.backup;
    const Result<PlanInputs> inputs = readPlanInputs(project, secrets);
    if (!inputs) {
        found.result.error = inputs.error();
        return found;
    }
    const Result<std::unique_ptr<Transport>> transport = connect(address, stop);
    if (!transport) {
        found.result.error = transport.error();
        found.facts = Result<HostFacts>(fail(transport.error()));
        return found;
    }
    // Asked anew: requests are signed by the host's clock, and what is known of it may be old.
    found.facts = gatherFacts(host.name, factRequest(project, host), **transport, stop);
    if (!*found.facts) {
        found.result.error = found.facts->error();
        return found;
    }
    for (const Repository &repository : repositoriesOf(project)) {
        for (const PreflightItem &item :
             probeRepository(project, repository, ProbeDepth::Write, **found.facts, *inputs, **transport, stop))
            found.result.items.push_back(item);
    }
    return found;
}

bool works(const std::vector<PreflightItem> &items)
{
    return std::none_of(items.begin(), items.end(),
                        [](const PreflightItem &item) { return item.verdict == Verdict::Problem; });
}

bool haveSameProviders(const std::vector<RepositorySettings> &one, const std::vector<RepositorySettings> &other)
{
    return std::equal(one.begin(), one.end(), other.begin(), other.end(),
                      [](const RepositorySettings &a, const RepositorySettings &b) {
                          return a.type == b.type && isAwsS3(a.s3) == isAwsS3(b.s3);
                      });
}

} // namespace

BucketTrial::BucketTrial(Workspace &workspace, QObject *parent)
    : QObject(parent), workspace_(workspace), repeatTimer_(this)
{
    connect(workspace_.interaction.get(), &WindowInteraction::questionsChanged, this, &BucketTrial::changed,
            Qt::QueuedConnection);
    connect(&workspace_.document, &ProjectDocument::changed, this, &BucketTrial::followTyping);
    connect(&workspace_.document, &ProjectDocument::changed, this, &BucketTrial::followInputs);
    connect(&workspace_.vault, &SecretVault::changed, this, &BucketTrial::followInputs);
    // Long enough that a click on the test button, which ends an entry, does not meet a running test and stop it.
    repeatTimer_.setInterval(700);
    repeatTimer_.setSingleShot(true);
    connect(&repeatTimer_, &QTimer::timeout, this, &BucketTrial::repeat);
    connect(&work_, &Background::runningChanged, this, &BucketTrial::changed);
}

QString BucketTrial::host() const
{
    const std::vector<const Host *> members = workspace_.document.project().withRole(Role::Postgres);
    return members.empty() ? QString() : members.front()->name;
}

void BucketTrial::start()
{
    const Project &project = workspace_.document.project();
    const Host *host = project.findHost(this->host());
    if (work_.isRunning() || host == nullptr)
        return;
    tested_ = currentInputs();
    willRepeat_ = false;
    result_.reset();
    work_.start([project, host = *host, address = addressOf(project, *host, workspace_.access().knownHostsFile),
                 secrets = workspace_.vault.secrets(), connect = workspace_.access().connect](
                    const std::stop_token &stop) { return tryBucket(project, host, address, secrets, connect, stop); },
                [this](Found found) {
                    found.result.when = QDateTime::currentDateTimeUtc();
                    if (!found.result.error || found.result.error->kind != ErrorKind::Cancelled)
                        result_ = std::move(found.result);
                    if (result_ && !result_->error) {
                        workspace_.setBucketTest({result_->settings, result_->items, result_->when});
                        workspace_.knowledge.setRepositoryTried(result_->settings, works(result_->items));
                    }
                    // As long as it is the same host still; the project may be another by now.
                    if (found.facts && *found.facts && workspace_.document.project().findHost(tested_.host) != nullptr)
                        workspace_.knowledge.setAnswer(tested_.host, *found.facts);
                    followInputs();
                });
}

void BucketTrial::stop()
{
    work_.requestStop();
}

bool BucketTrial::waitsForYou() const
{
    if (!isRunning())
        return false;
    const std::vector<Question> questions = workspace_.interaction->questions();
    return std::any_of(questions.begin(), questions.end(),
                       [this](const Question &question) { return question.host() == tested_.host; });
}

BucketTrial::Inputs BucketTrial::currentInputs() const
{
    const Project &project = workspace_.document.project();
    Secrets keys;
    for (const Repository &repository : repositoriesOf(project)) {
        for (const RequiredSecret &secret : repositorySecrets(repository, false)) {
            if (!isRepositoryPassphrase(secret.name))
                keys.insert(secret.name, workspace_.vault.secrets().value(secret.name));
        }
    }
    return {project.id, host(), testedSettings(project.backup), keys};
}

bool BucketTrial::hasCompleteInputs() const
{
    static const QRegularExpression tested(QStringLiteral(R"(\Abackup\.(second\.)?(s3|azure|sftp|path))"));
    const Secrets keys = currentInputs().keys;
    if (std::any_of(keys.begin(), keys.end(), [](const Secret &key) { return key.isEmpty(); }))
        return false;
    const std::vector<Finding> &findings = workspace_.document.findings();
    return std::none_of(findings.begin(), findings.end(), [](const Finding &finding) {
        return finding.severity == Severity::Problem && finding.field.contains(tested);
    });
}

void BucketTrial::followInputs()
{
    const Inputs inputs = currentInputs();
    if (inputs != tested_)
        workspace_.setBucketTest({});
    if (result_ && inputs != tested_) {
        willRepeat_ = result_->error.has_value() || !works(result_->items);
        const BackupSettings tried = result_->settings;
        result_.reset();
        if (workspace_.knowledge.isRefused(tried))
            workspace_.knowledge.setRepositoryTried(tried, true); // withdraws the refusal
    }
    // Only a correction repeats the test. Another project or host is not contacted unasked, and one provider's key is not sent to another.
    if (inputs.projectId != tested_.projectId || inputs.host != tested_.host
        || !haveSameProviders(inputs.repositories, tested_.repositories) || workspace_.isReadOnly())
        willRepeat_ = false;
    if (willRepeat_)
        repeatTimer_.start();
    Q_EMIT changed();
}

/// A half-typed endpoint or bucket name may be somebody else's, so no request is sent before the user presses Enter or leaves the field.
void BucketTrial::followTyping()
{
    QWidget *focused = QApplication::focusWidget();
    const bool isField =
        qobject_cast<QLineEdit *>(focused) != nullptr || qobject_cast<QAbstractSpinBox *>(focused) != nullptr;
    if (!isField)
        return;
    typedInto_ = focused;
    delete entryFilter_;
    entryFilter_ = onEntryFinished(*focused, *this, [this] {
        typedInto_.clear();
        repeatTimer_.start();
    });
}

void BucketTrial::repeat()
{
    if (!willRepeat_ || !hasCompleteInputs())
        return;
    if (workspace_.isReadOnly())
        followInputs(); // cancels the repetition
    else if (workspace_.isBusy() || (typedInto_ && isBeingEdited(*typedInto_)))
        repeatTimer_.start();
    else
        start();
}

} // namespace howdah::ui
