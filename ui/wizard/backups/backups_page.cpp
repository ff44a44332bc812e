#include "ui/wizard/backups/backups_page.h"

#include "core/project/file/customized_keys.h"
#include "ui/document/field_bindings.h"
#include "ui/document/finding_messages.h"
#include "ui/wizard/backups/backups_meaning.h"
#include "ui/wizard/backups/bucket_card.h"
#include "ui/wizard/backups/clone/clone_fold.h"
#include "ui/wizard/backups/large_database_fields.h"
#include "ui/wizard/backups/repository_fields.h"
#include "ui/wizard/backups/restore_test_fields.h"

namespace howdah::ui {

namespace {

QString field(const char *name)
{
    return QStringLiteral("backup.") + QLatin1String(name);
}

} // namespace

BackupsPage::BackupsPage(Workspace &workspace, QWidget *parent)
    : FormPage(tr("Backup storage"), {}, parent),
      workspace_(workspace),
      bindings_(new FieldBindings(workspace.document, this)),
      meaning_(new MeaningCard(tr("What this means"))),
      bucket_(new BucketCard(workspace)),
      first_(new RepositoryFields(workspace, *bindings_, 1, this)),
      second_(new RepositoryFields(workspace, *bindings_, 2, this))
{
    first_->addLocation(addForm({}));
    addSide(bucket_); // beside the form, so that messages in the form do not move its button
    addSide(meaning_);
    addCloneFold(*this, workspace);

    first_->addSchedule(advanced(tr("Schedule and retention")));
    options_ = advanced(tr("Repository options"));
    first_->addOptions(options_);
    addRestoreFields(options_);
    addLargeDatabaseFields(*this, *bindings_);
    Form *second = advanced(tr("Second repository"));
    second_->addLocation(second);
    second_->addOptions(second);
    second_->addSchedule(second);
    addRestoreTestFields(*this, *bindings_);
    connect(&workspace.document, &ProjectDocument::changed, this, &BackupsPage::follow);
    follow();
}

void BackupsPage::addRestoreFields(Form *form)
{
    auto *replicas = new QCheckBox(tr("Create replicas from the latest backup"));
    form->addField(field("replicas_from_backup"), tr("Replicas"), replicas,
                   tr("Reduces load on the leader. Falls back to the leader if no backup is usable."));
    bindings_->bind(
        replicas, field("replicas_from_backup"), tr("Change how replicas are created"),
        [](auto &project) -> auto & { return project.backup.replicasFromBackup; });

    auto *start = new QCheckBox(tr("Start from the backups of a cluster that no longer runs"));
    form->addField(field("start_from_backup"), tr("New cluster"), start,
                   tr("For disaster recovery: restores the backups of an earlier cluster with the same name. That "
                      "cluster must no longer be running on any host."));
    bindings_->bind(
        start, field("start_from_backup"), tr("Change how a new cluster is initialized"),
        [](auto &project) -> auto & { return project.backup.startFromBackup; });

    auto *source = new QComboBox;
    source->addItem(tr("First repository"), 1);
    source->addItem(tr("Second repository"), 2);
    source->setMaximumWidth(320);
    form->addField(field("start_from_repository"), tr("Restore from"), source);
    bindings_->bind(
        source, field("start_from_repository"), tr("Change how a new cluster is initialized"),
        [](auto &project) -> auto & { return project.backup.startFromRepository; });

    auto *path = new QLineEdit;
    form->addField(field("start_from_path"), tr("Former path"), path,
                   tr("Only if new backups go to another path than the one to restore from."));
    bindings_->bind(
        path, field("start_from_path"), tr("Change how a new cluster is initialized"),
        [](auto &project) -> auto & { return project.backup.startFrom.path; });
    auto *time = new QLineEdit;
    time->setPlaceholderText(QStringLiteral("2030-05-01T09:00:00+02:00"));
    form->addField(field("start_from_time"), tr("Bucket as of"), time,
                   tr("If the backups were deleted from a versioned bucket: a time just before that."));
    bindings_->bind(
        time, field("start_from_time"), tr("Change how a new cluster is initialized"),
        [](auto &project) -> auto & { return project.backup.startFrom.time; });
    first_->addPassphrase(form);
    second_->addPassphrase(form);
}

void BackupsPage::follow()
{
    const Project &project = workspace_.document.project();
    const BackupSettings &backup = project.backup;
    const bool hasSecond = backup.second.type != RepositoryType::None;
    first_->follow();
    second_->follow();
    bucket_->setVisible(!storeAddress(backup).protocol.isEmpty() || !storeAddress(backup.second).protocol.isEmpty());
    setAdvancedVisible(backup.type != RepositoryType::None || hasSecond);
    options_->setFieldVisible(field("start_from_repository"),
                              (hasSecond && backup.startFromBackup) || backup.startFromRepository != 1);
    for (const char *name : {"start_from_path", "start_from_time"})
        options_->setFieldVisible(field(name), backup.startFromBackup);
    setFieldStates(messagesOf(project, workspace_.document.openFindings()), customizedKeys(project));
    meaning_->setMeanings(backupsMeanings(project));
}

} // namespace howdah::ui
