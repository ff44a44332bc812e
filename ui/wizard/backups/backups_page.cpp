#include "ui/wizard/backups/backups_page.h"

#include "core/project/aws_s3.h"
#include "core/project/file/customized_keys.h"
#include "core/project/required_secrets.h"
#include "ui/document/field_bindings.h"
#include "ui/document/finding_messages.h"
#include "ui/document/secrets/secret_field.h"
#include "ui/widgets/forms/file_field.h"
#include "ui/wizard/backups/aws_profile_field.h"
#include "ui/wizard/backups/backups_meaning.h"
#include "ui/wizard/backups/bucket_card.h"
#include "ui/wizard/backups/schedule_field.h"

namespace howdah::ui {

namespace {

/// In the order of the combo box.
enum class RepositoryChoice { None, AwsS3, OtherS3, Directory };

QString field(const char *name)
{
    return QStringLiteral("backup.") + QLatin1String(name);
}

QSpinBox *countField(const QString &suffix)
{
    auto *box = new QSpinBox;
    box->setRange(0, 9999);
    box->setSuffix(suffix);
    box->setMaximumWidth(220);
    return box;
}

void bindSchedule(FieldBindings &bindings, ScheduleField *editor, const QString &name, const QString &step,
                  QString BackupSettings::*schedule)
{
    bindings.follow(editor,
                    [editor, schedule](const Project &project) { editor->setOnCalendar(project.backup.*schedule); });
    QObject::connect(editor, &ScheduleField::edited, &bindings, [=, &bindings](const QString &text) {
        bindings.edit(editor, step, name, [&](Project &project) { project.backup.*schedule = text; });
    });
}

} // namespace

BackupsPage::BackupsPage(Workspace &workspace, QWidget *parent)
    : FormPage(tr("Backups"), {}, parent),
      workspace_(workspace),
      bindings_(new FieldBindings(workspace.document, this)),
      meaning_(new MeaningCard(tr("What this means"))),
      bucket_(new BucketCard(workspace)),
      form_(addForm({}))
{
    addRepositoryField();
    addPathField(form_, tr("The mount point of the shared directory on every PostgreSQL host."));
    addS3Fields();
    addCredentialFields();
    auto *encrypt = new QCheckBox(tr("Encrypt with a generated passphrase"));
    form_->addField(field("encrypt"), tr("Encryption"), encrypt,
                    tr("AES-256. Cannot be changed after the first backup."));
    bindings_->bind(
        encrypt, field("encrypt"), tr("Change encryption"),
        [](auto &project) -> auto & { return project.backup.encrypt; });
    addSide(bucket_); // beside the form, so that messages in the form do not move its button
    addSide(meaning_);

    addScheduleFields(advanced(tr("Schedule and retention")));
    options_ = advanced(tr("Repository options"));
    addPathField(options_, tr("The directory inside the bucket."));
    addRestoreFields(options_);
    connect(&workspace.document, &ProjectDocument::changed, this, &BackupsPage::follow);
    follow();
}

void BackupsPage::addRepositoryField()
{
    type_ = new QComboBox;
    type_->addItems({tr("None: no backups"), QStringLiteral("AWS S3"), tr("Other S3-compatible storage"),
                     tr("A directory that all hosts share")});
    type_->setMaximumWidth(320);
    form_->addField(field("type"), tr("&Repository"), type_);
    connect(type_, &QComboBox::activated, this, &BackupsPage::chooseRepository);
}

void BackupsPage::chooseRepository()
{
    const auto choice = static_cast<RepositoryChoice>(type_->currentIndex());
    rememberOtherS3();
    otherS3Project_.reset();
    if (choice == RepositoryChoice::OtherS3)
        otherS3Project_ = workspace_.document.project().id;
    workspace_.document.edit(tr("Choose the repository"), field("type"), [this, choice](Project &project) {
        BackupSettings &backup = project.backup;
        backup.type = choice == RepositoryChoice::None        ? RepositoryType::None
                      : choice == RepositoryChoice::Directory ? RepositoryType::Posix
                                                              : RepositoryType::S3;
        if (choice == RepositoryChoice::AwsS3)
            backup.s3 = asAwsS3(backup.s3);
        else if (backup.s3.region.isEmpty() && isAwsS3(backup.s3))
            backup.s3.endpoint.clear(); // the user never entered it
        if (choice == RepositoryChoice::OtherS3)
            restoreOtherS3(project);
    });
    follow(); // "Other" may change no setting
}

/// The arrow keys and the wheel choose every entry that they pass, and "AWS S3" overwrites these settings.
void BackupsPage::rememberOtherS3()
{
    const Project &project = workspace_.document.project();
    const S3Settings &s3 = project.backup.s3;
    if (otherS3Project_ == project.id)
        otherS3Settings_.remove(project.id);
    if (!isAwsS3(s3) && (otherS3Project_ == project.id || !s3.endpoint.isEmpty()))
        otherS3Settings_.insert(project.id, s3);
}

void BackupsPage::restoreOtherS3(Project &project) const
{
    const auto remembered = otherS3Settings_.constFind(project.id);
    if (remembered == otherS3Settings_.cend())
        return;
    S3Settings &s3 = project.backup.s3;
    s3.endpoint = remembered->endpoint;
    s3.port = remembered->port;
    s3.uriStyle = remembered->uriStyle;
    s3.caFile = remembered->caFile;
}

void BackupsPage::setRegion(Project &project, const QString &region) const
{
    project.backup.s3.region = region;
    if (!otherS3Project_)
        project.backup.s3.endpoint = awsEndpoint(region);
}

void BackupsPage::addPathField(Form *form, const QString &help)
{
    auto *path = new QLineEdit;
    form->addField(field("path"), tr("P&ath"), path, help);
    bindings_->bind(
        path, field("path"), tr("Change the path"), [](auto &project) -> auto & { return project.backup.path; });
}

void BackupsPage::addS3Fields()
{
    auto *bucket = new QLineEdit;
    bucket->setPlaceholderText(tr("Name of an existing bucket"));
    form_->addField(field("s3.bucket"), tr("B&ucket"), bucket);
    bindings_->bind(
        bucket, field("s3.bucket"), tr("Change the bucket"),
        [](auto &project) -> auto & { return project.backup.s3.bucket; });

    auto *region = new QLineEdit;
    region->setMaximumWidth(320);
    region->setPlaceholderText(tr("e.g. %1").arg(QStringLiteral("us-east-1")));
    form_->addField(field("s3.region"), tr("Re&gion"), region);
    bindings_->bindLine(
        region, field("s3.region"), tr("Change the region"),
        [](const Project &project) { return project.backup.s3.region; },
        [this](Project &project, const QString &value) { setRegion(project, value); });

    auto *endpoint = new QLineEdit;
    endpoint->setPlaceholderText(tr("e.g. %1").arg(QStringLiteral("s3.example.net")));
    form_->addField(field("s3.endpoint"), tr("End&point"), endpoint);
    bindings_->bind(
        endpoint, field("s3.endpoint"), tr("Change the endpoint"),
        [](auto &project) -> auto & { return project.backup.s3.endpoint; });

    auto *port = new QSpinBox;
    port->setRange(0, 99999);
    port->setMaximumWidth(110);
    form_->addField(field("s3.port"), tr("Port"), port);
    bindings_->bind(
        port, field("s3.port"), tr("Change the port"), [](auto &project) -> auto & { return project.backup.s3.port; });

    auto *style = new QComboBox;
    style->addItem(tr("bucket.endpoint (default)"), static_cast<int>(S3UriStyle::Host));
    style->addItem(tr("endpoint/bucket (self-hosted)"), static_cast<int>(S3UriStyle::Path));
    style->setMaximumWidth(320);
    form_->addField(field("s3.uri_style"), tr("Address style"), style);
    bindings_->bind(
        style, field("s3.uri_style"), tr("Change the address style"),
        [](auto &project) -> auto & { return project.backup.s3.uriStyle; });

    auto *ca = new FileField(tr("Custom CA certificate"), tr("Certificates (*.pem *.crt *.cer);;All files (*)"));
    form_->addField(field("s3.ca_file"), tr("Cust&om CA"), ca);
    ca->edit()->setPlaceholderText(tr("Optional PEM file"));
    bindings_->bind(
        ca->edit(), field("s3.ca_file"), tr("Choose the CA certificate"),
        [](auto &project) -> auto & { return project.backup.s3.caFile; });
}

void BackupsPage::addCredentialFields()
{
    auto *credentials = new QComboBox;
    credentials->addItem(tr("Access key and secret key"), static_cast<int>(S3Credentials::Keys));
    credentials->addItem(tr("EC2 instance role"), static_cast<int>(S3Credentials::InstanceRole));
    credentials->setMaximumWidth(320);
    credentials->setAccessibleName(tr("Credentials"));
    profile_ = new AwsProfileField(workspace_, credentials);
    form_->addField(field("s3.credentials"), tr("Credentials"), profile_);
    connect(profile_, &AwsProfileField::regionFound, this, [this](const QString &region) {
        // The region of a profile is only a default: the bucket may be in another one.
        if (workspace_.document.project().backup.s3.region.isEmpty())
            workspace_.document.edit(tr("Change the region"), {},
                                     [&](Project &project) { setRegion(project, region); });
    });
    bindings_->bind(
        credentials, field("s3.credentials"), tr("Change the credentials"),
        [](auto &project) -> auto & { return project.backup.s3.credentials; });

    form_->addField(QLatin1String(secret_name::s3Key), tr("Access key"),
                    new SecretField(workspace_.vault, QLatin1String(secret_name::s3Key), SecretField::Typing::Shown));
    form_->addField(QLatin1String(secret_name::s3KeySecret), tr("Secret key"),
                    new SecretField(workspace_.vault, QLatin1String(secret_name::s3KeySecret)));
}

void BackupsPage::addScheduleFields(Form *form)
{
    auto *full = new ScheduleField;
    form->addField(field("full_schedule"), tr("Full backup"), full);
    bindSchedule(*bindings_, full, field("full_schedule"), tr("Change the full backup schedule"),
                 &BackupSettings::fullSchedule);

    auto *differential = new ScheduleField;
    form->addField(field("differential_schedule"), tr("Differential"), differential,
                   tr("Changes since the last full backup."));
    bindSchedule(*bindings_, differential, field("differential_schedule"),
                 tr("Change the differential backup schedule"), &BackupSettings::differentialSchedule);

    QSpinBox *keepDays = countField(tr(" days"));
    form->addField(
        field("retain_days"), tr("Retention"), keepDays,
        tr("How far back you can restore. A full backup expires once the next one is older than this period."));
    bindings_->bind(
        keepDays, field("retain_days"), tr("Change the retention"),
        [](auto &project) -> auto & { return project.backup.retainDays; });

    QSpinBox *keepDifferential = countField(tr(" backups"));
    form->addField(field("retain_differential"), tr("Keep differential"), keepDifferential);
    bindings_->bind(
        keepDifferential, field("retain_differential"), tr("Change the differential backup retention"),
        [](auto &project) -> auto & { return project.backup.retainDifferential; });
}

void BackupsPage::addRestoreFields(Form *form)
{
    auto *replicas = new QCheckBox(tr("Create replicas from the latest backup"));
    form->addField(field("replicas_from_backup"), tr("Replicas"), replicas,
                   tr("Reduces load on the leader. Falls back to the leader if no backup is usable."));
    bindings_->bind(
        replicas, field("replicas_from_backup"), tr("Change how replicas are created"),
        [](auto &project) -> auto & { return project.backup.replicasFromBackup; });

    auto *start = new QCheckBox(tr("Start from the latest backup"));
    form->addField(field("start_from_backup"), tr("New cluster"), start,
                   tr("For disaster recovery: restores the backups of an earlier cluster with the same name. That "
                      "cluster must no longer be running on any host."));
    bindings_->bind(
        start, field("start_from_backup"), tr("Change how a new cluster is initialized"),
        [](auto &project) -> auto & { return project.backup.startFromBackup; });
    form->addField(QLatin1String(secret_name::repositoryCipher), tr("Passphrase"),
                   new SecretField(workspace_.vault, QLatin1String(secret_name::repositoryCipher)),
                   tr("Decrypts the backups of the earlier cluster."));
}

void BackupsPage::follow()
{
    const Project &project = workspace_.document.project();
    const BackupSettings &backup = project.backup;
    const bool any = backup.type != RepositoryType::None;
    const bool isS3 = backup.type == RepositoryType::S3;
    const bool isOther = isS3 && (otherS3Project_ == project.id || !isAwsS3(backup.s3));
    const bool keys = isS3 && backup.s3.credentials == S3Credentials::Keys;
    otherS3Project_ = isOther ? std::optional(project.id) : std::nullopt;
    const RepositoryChoice s3 = isOther ? RepositoryChoice::OtherS3 : RepositoryChoice::AwsS3;
    const RepositoryChoice notS3 = any ? RepositoryChoice::Directory : RepositoryChoice::None;
    type_->setCurrentIndex(static_cast<int>(isS3 ? s3 : notS3));

    form_->setFieldVisible(field("path"), backup.type == RepositoryType::Posix);
    for (const char *name : {"s3.bucket", "s3.region", "s3.credentials"})
        form_->setFieldVisible(field(name), isS3);
    for (const char *name : {"s3.endpoint", "s3.port", "s3.uri_style", "s3.ca_file"})
        form_->setFieldVisible(field(name), isOther);
    for (const char *name : {secret_name::s3Key, secret_name::s3KeySecret})
        form_->setFieldVisible(QLatin1String(name), keys);
    form_->setFieldVisible(field("encrypt"), any);
    profile_->setOffered(keys);
    bucket_->setVisible(isS3);
    setAdvancedVisible(any);
    options_->setFieldVisible(field("path"), isS3);
    options_->setFieldVisible(QLatin1String(secret_name::repositoryCipher), backup.encrypt && backup.startFromBackup);
    setFieldStates(messagesOf(project, workspace_.document.openFindings()), customizedKeys(project));
    meaning_->setMeanings(backupsMeanings(project));
}

} // namespace howdah::ui
