#include "ui/window/changes_bar.h"

#include "core/record/local_origin.h"
#include "core/record/shared_project.h"
#include "core/record/staleness.h"
#include "core/run/survey/deployed_project.h"
#include "ui/document/tasks.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/inline_question.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

/// `key`: a setting, or an item of a list, such as "postgres.users[bi]".
QString changeName(const QString &key)
{
    const QString field = key.section(u'[', 0, 0);
    const QString item = key.mid(field.size() + 1).chopped(key.endsWith(u']') ? 1 : 0);
    if (key.startsWith(u"postgres.parameters."))
        return key.section(u'.', 2);
    if (key.startsWith(u"peer_site."))
        return ChangesBar::tr("the other site");
    if (field == u"postgres.users")
        return ChangesBar::tr("user %1").arg(item);
    if (field == u"postgres.databases")
        return ChangesBar::tr("database %1").arg(item);
    return field == u"hosts" ? ChangesBar::tr("host %1").arg(item) : fieldLabels().value(field, {key, {}}).label;
}

} // namespace

ChangesBar::ChangesBar(Workspace &workspace, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      card_(new InlineQuestion(Tone::Accent)),
      apply_(card_->addButton(tr("Apply changes…"))),
      discard_(card_->addButton(tr("Discard"))),
      merge_(card_->addButton(tr("Update the project…")))
{
    card_->setButtonsInRow();
    offerTask(*merge_, {TaskId::Pull});
    apply_->setObjectName(QStringLiteral("apply"));
    apply_->setProperty("tone", QStringLiteral("primary"));
    discard_->setObjectName(QStringLiteral("discard"));
    discard_->setToolTip(tr("Return the project to the last deployment. Edit > Undo brings the changes back."));
    connect(discard_, &QPushButton::clicked, this, &ChangesBar::discard);
    connect(apply_, &QPushButton::clicked, this, &ChangesBar::applyRequested);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(card_);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &ChangesBar::followMonitor);
    connect(&workspace.document, &ProjectDocument::changed, this, &ChangesBar::refresh);
    connect(&workspace.deployment, &Run::started, this, &ChangesBar::refresh);
    const auto forget = [this] {
        read_ = {};
        record_.reset();
        refresh();
    };
    connect(&workspace.deployment, &Run::finished, this, forget);
    connect(&workspace, &Workspace::wasReset, this, forget);
    hide();
}

/// Polls report only the time of the last deployment. The record is read when that changes.
void ChangesBar::followMonitor()
{
    const ClusterMonitor &monitor = workspace_.monitor;
    const Host *leader = monitor.project().findHost(monitor.status().leader);
    if (leader == nullptr || reading_.isRunning() || !monitor.isWatching())
        return;
    if (const auto config = monitor.facts().value(leader->name).patroniConfig; std::exchange(config_, config) != config)
        refresh();
    const QDateTime deployed =
        monitor.facts().value(leader->name).operations.deployment.value_or(DeploymentFact()).when;
    if (!deployed.isValid() || (std::exchange(read_, deployed) == deployed && !retry_.hasExpired()))
        return;
    retry_ = QDeadlineTimer(QDeadlineTimer::Forever);
    reading_.start(
        [member = addressOf(monitor.project(), *leader, workspace_.access().knownHostsFile),
         project = monitor.project(), file = workspace_.document.path(),
         factory = workspace_.access().connect](const std::stop_token &stop) {
            return std::pair(readRecordFrom(member, project.cluster, factory, stop), originOf(project.id, file));
        },
        [this, deployed](const std::pair<Result<ClusterRecord>, ProjectOrigin> &found) {
            origin_ = found.second;
            if (read_ == deployed)
                setRecord(found.first);
        });
}

void ChangesBar::setRecord(Result<ClusterRecord> record)
{
    if (!record)
        retry_.setRemainingTime(std::chrono::minutes(1));
    record_ = std::move(record);
    refresh();
}

void ChangesBar::setWanted(bool isWanted)
{
    isWanted_ = isWanted;
    refresh();
}

QStringList ChangesBar::changedKeys(const ClusterRecord &record) const
{
    const ClusterMonitor &monitor = workspace_.monitor;
    return undeployedSettings(workspace_.document.project(), record,
                              monitor.facts().value(monitor.status().leader).patroniConfig.value_or(QJsonObject()));
}

void ChangesBar::discard()
{
    if (!record_ || !*record_)
        return;
    const ClusterRecord &record = **record_;
    const ProjectSettings deployed = settingsOf(record.project);
    QStringList keys = changedKeys(record);
    const bool lacksFile = keys.removeIf([&](const QString &key) { return isPlaceholder(deployed.value(key)); }) > 0;
    const Result<Project> restored = takeSettings(workspace_.document.project(), record.project, keys);
    if (!restored) {
        Q_EMIT refused(restored.error());
        return;
    }
    workspace_.document.edit(tr("Discard changes"), {}, [&](Project &project) { project = *restored; });
    if (lacksFile)
        Q_EMIT refused({ErrorKind::Usage,
                        tr("Could not restore the path of a local file, because the hosts do not record it"),
                        tr("Choose the file again in the setting that is still listed as not deployed."),
                        {}});
}

void ChangesBar::refresh()
{
    constexpr qsizetype named = 3;
    const QStringList keys = record_ && *record_ ? changedKeys(**record_) : QStringList();
    workspace_.setUndeployedKeys(keys);
    const bool isShown = isWanted_ && !workspace_.deployment.isRunning();
    if (!isShown || !record_) {
        hide();
        return;
    }
    const Result<ClusterRecord> &record = *record_;
    card_->setToolTip(record ? QString() : record.error().what.toHtmlEscaped().prepend(QStringLiteral("<p>")));
    const std::vector<MissedChange> missed =
        keys.isEmpty() || !record ? std::vector<MissedChange>()
                                  : stalenessOf(*record, {sharedProject(workspace_.document.project()), {}}, origin_)
                                        .of(MissedChange::Kind::Setting);
    discard_->setVisible(record && missed.empty());
    apply_->setVisible(missed.empty());
    merge_->setVisible(!missed.empty());
    if (!missed.empty()) {
        card_->setHeadline(tr("The project lacks what %1 has deployed: %2")
                               .arg(shortLine(missed.back().revision.who), changeName(missed.back().key)));
        show();
        return;
    }
    if (!record) {
        card_->setHeadline(
            tr("Could not read the last deployment from the leader, so undeployed changes are not listed"));
        show();
        return;
    }
    QStringList names;
    for (const QString &key : keys)
        names << changeName(key);
    names.removeDuplicates();
    const auto count = static_cast<int>(names.size());
    if (count > named)
        names = names.mid(0, named) << QStringLiteral("…");
    card_->setHeadline(tr("%n change(s) not deployed: %1", nullptr, count).arg(names.join(QStringLiteral(", "))));
    setVisible(!keys.isEmpty());
}

} // namespace howdah::ui
