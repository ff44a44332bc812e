#include "ui/wizard/backups/repository_fields.h"

#include "core/project/aws_s3.h"
#include "ui/document/field_bindings.h"
#include "ui/document/secrets/secret_field.h"
#include "ui/widgets/forms/file_field.h"
#include "ui/widgets/forms/form.h"
#include "ui/wizard/backups/aws_profile_field.h"
#include "ui/wizard/backups/backup_host_fields.h"
#include "ui/wizard/backups/private_key_field.h"
#include "ui/wizard/backups/schedule_field.h"

#include <algorithm>
#include <array>

namespace howdah::ui {

namespace {

/// In the order of the combo box.
constexpr std::array typeOfChoice{RepositoryType::None, RepositoryType::S3,    RepositoryType::S3,
                                  RepositoryType::Host, RepositoryType::Posix, RepositoryType::Azure,
                                  RepositoryType::Sftp};
constexpr int awsChoice = 1;
constexpr int otherS3Choice = 2;

RepositorySettings &settingsIn(Project &project, int number)
{
    return number == 2 ? project.backup.second : project.backup;
}

const RepositorySettings &settingsIn(const Project &project, int number)
{
    return number == 2 ? project.backup.second : project.backup;
}

QSpinBox *countField(const QString &suffix)
{
    auto *box = new QSpinBox;
    box->setRange(0, 9999);
    box->setSuffix(suffix);
    box->setMaximumWidth(220);
    return box;
}

QSpinBox *storePortField()
{
    auto *port = new QSpinBox;
    port->setRange(0, 99999);
    port->setMaximumWidth(110);
    return port;
}

QLineEdit *lineWith(const QString &placeholder)
{
    auto *line = new QLineEdit;
    line->setPlaceholderText(placeholder);
    return line;
}

/// For an enum of two values.
QComboBox *choiceOf(const QString &first, const QString &second)
{
    auto *choice = new QComboBox;
    choice->addItem(first, 0);
    choice->addItem(second, 1);
    choice->setMaximumWidth(320);
    return choice;
}

} // namespace

RepositoryFields::RepositoryFields(Workspace &workspace, FieldBindings &bindings, int number, QObject *parent)
    : QObject(parent), workspace_(workspace), bindings_(bindings), names_(howdah::repositoryOf(Project(), number))
{}

QString RepositoryFields::label(const QString &text) const
{
    return names_.number == 1 ? text : QString(text).remove(QLatin1Char('&'));
}

template <typename Access> auto RepositoryFields::inRepository(Access access) const
{
    return [ access, number = names_.number ](auto &project) -> auto &
    {
        return access(settingsIn(project, number));
    };
}

template <typename Editor, typename Access>
Editor *RepositoryFields::add(Form *form, const char *key, const QString &text, const QString &step, Editor *editor,
                              Access access, const QString &help)
{
    form->addField(names_.key(key), label(text), editor, help);
    bindings_.bind(editor, names_.key(key), step, inRepository(access));
    return editor;
}

template <typename Access>
void RepositoryFields::addCaField(Form *form, const char *key, const QString &text, Access access)
{
    auto *ca = new FileField(tr("Custom CA certificate"), tr("Certificates (*.pem *.crt *.cer);;All files (*)"));
    form->addField(names_.key(key), label(text), ca);
    ca->edit()->setPlaceholderText(tr("Optional PEM file"));
    bindings_.bind(ca->edit(), names_.key(key), tr("Choose the CA certificate"), inRepository(access));
}

void RepositoryFields::addLocation(Form *form)
{
    form_ = form;
    addTypeField();
    host_ = new BackupHostFields(workspace_, form, names_.number, this);
    addS3Fields();
    addS3CredentialFields();
    addAzureFields();
    addSftpFields();
    addPathField(form_, names_.number == 1 ? tr("The shared mount point on every PostgreSQL host, or the directory on "
                                                "the backup host or SFTP server.")
                                           : QString());
    add(
        form_, "encrypt", tr("Encryption"), tr("Change encryption"),
        new QCheckBox(tr("Encrypt with a generated passphrase")), [](auto &it) -> auto & { return it.encrypt; },
        tr("AES-256. Cannot be changed after the first backup."));
}

void RepositoryFields::addTypeField()
{
    const bool isFirst = names_.number == 1;
    type_ = new QComboBox;
    type_->addItems({isFirst ? tr("None: no backups") : tr("None: one repository"), QStringLiteral("AWS S3"),
                     tr("Other S3-compatible storage"), tr("A backup host"), tr("A directory that all hosts share"),
                     QStringLiteral("Azure Blob Storage"), QStringLiteral("SFTP")});
    type_->setPlaceholderText(tr("Choose where backups are stored"));
    type_->setMaximumWidth(320);
    form_->addField(names_.key("type"), isFirst ? tr("&Repository") : tr("Second repository"), type_,
                    isFirst ? QString() : tr("Receives all WAL and its own backups. Use another site or provider."));
    connect(type_, &QComboBox::activated, this, &RepositoryFields::chooseType);
}

void RepositoryFields::chooseType()
{
    const int choice = type_->currentIndex();
    rememberOtherS3();
    otherS3Project_.reset();
    if (choice == otherS3Choice)
        otherS3Project_ = workspace_.document.project().id;
    workspace_.document.edit(tr("Choose the repository"), names_.key("type"), [this, choice](Project &project) {
        RepositorySettings &repository = settingsIn(project, names_.number);
        repository.type = typeOfChoice.at(static_cast<size_t>(choice));
        host_->applyType(project);
        if (names_.number == 1)
            project.backup.isDeclined = choice == 0;
        if (names_.number == 2 && choice == 0)
            project.backup.startFromRepository = 1;
        S3Settings &s3 = repository.s3;
        if (choice == awsChoice)
            s3 = asAwsS3(s3);
        else if (s3.region.isEmpty() && isAwsS3(s3))
            s3.endpoint.clear(); // the user never entered it
        if (choice == otherS3Choice && s3.endpoint.isEmpty())
            s3.uriStyle = S3UriStyle::Path; // needs no DNS name for the bucket
        const auto remembered = otherS3Settings_.constFind(project.id);
        if (choice != otherS3Choice || remembered == otherS3Settings_.cend())
            return;
        s3.endpoint = remembered->endpoint;
        s3.port = remembered->port;
        s3.uriStyle = remembered->uriStyle;
        s3.caFile = remembered->caFile;
    });
    follow(); // "Other" may change no setting
}

/// The arrow keys and the wheel choose every entry that they pass, and "AWS S3" overwrites these settings.
void RepositoryFields::rememberOtherS3()
{
    const Project &project = workspace_.document.project();
    const S3Settings &s3 = settingsIn(project, names_.number).s3;
    if (otherS3Project_ == project.id)
        otherS3Settings_.remove(project.id);
    if (!isAwsS3(s3) && (otherS3Project_ == project.id || !s3.endpoint.isEmpty()))
        otherS3Settings_.insert(project.id, s3);
}

void RepositoryFields::setRegion(Project &project, const QString &region) const
{
    S3Settings &s3 = settingsIn(project, names_.number).s3;
    s3.region = region;
    if (!otherS3Project_)
        s3.endpoint = awsEndpoint(region);
}

void RepositoryFields::addPathField(Form *form, const QString &help)
{
    add(
        form, "path", tr("P&ath"), tr("Change the path"), new QLineEdit, [](auto &it) -> auto & { return it.path; },
        help);
}

void RepositoryFields::addS3Fields()
{
    add(
        form_, "s3.bucket", tr("B&ucket"), tr("Change the bucket"), lineWith(tr("Name of an existing bucket")),
        [](auto &it) -> auto & { return it.s3.bucket; });
    QLineEdit *region = lineWith(tr("e.g. %1").arg(QStringLiteral("us-east-1")));
    region->setMaximumWidth(320);
    form_->addField(names_.key("s3.region"), label(tr("Re&gion")), region);
    bindings_.bindLine(
        region, names_.key("s3.region"), tr("Change the region"),
        [number = names_.number](const Project &project) { return settingsIn(project, number).s3.region; },
        [this](Project &project, const QString &value) { setRegion(project, value); });
    add(
        form_, "s3.endpoint", tr("End&point"), tr("Change the endpoint"),
        lineWith(tr("e.g. %1").arg(QStringLiteral("s3.example.net"))),
        [](auto &it) -> auto & { return it.s3.endpoint; });
    add(
        form_, "s3.port", tr("Port"), tr("Change the port"), storePortField(),
        [](auto &it) -> auto & { return it.s3.port; });
    add(
        form_, "s3.uri_style", tr("Address style"), tr("Change the address style"),
        choiceOf(tr("bucket.endpoint"), tr("endpoint/bucket (self-hosted)")),
        [](auto &it) -> auto & { return it.s3.uriStyle; });
    addCaField(
        form_, "s3.ca_file", tr("Cust&om CA"), [](auto &it) -> auto & { return it.s3.caFile; });
}

void RepositoryFields::addS3CredentialFields()
{
    QComboBox *credentials = choiceOf(tr("Access key and secret key"), tr("EC2 instance role"));
    credentials->setAccessibleName(tr("Credentials"));
    QWidget *editor = credentials;
    if (names_.number == 1) {
        editor = profile_ = new AwsProfileField(workspace_, credentials);
        connect(profile_, &AwsProfileField::regionFound, this, [this](const QString &region) {
            // The region of a profile is only a default: the bucket may be in another one.
            if (workspace_.document.project().backup.s3.region.isEmpty())
                workspace_.document.edit(tr("Change the region"), {},
                                         [&](Project &project) { setRegion(project, region); });
        });
    }
    form_->addField(names_.key("s3.credentials"), tr("Credentials"), editor);
    bindings_.bind(credentials, names_.key("s3.credentials"), tr("Change the credentials"),
                   inRepository([](auto &it) -> auto & { return it.s3.credentials; }));
    const QString key = names_.secret(secret_name::s3Key);
    form_->addField(key, tr("Access key"), new SecretField(workspace_.vault, key, SecretField::Typing::Shown));
    const QString secret = names_.secret(secret_name::s3KeySecret);
    form_->addField(secret, tr("Secret key"), new SecretField(workspace_.vault, secret));
}

void RepositoryFields::addAzureFields()
{
    add(
        form_, "azure.account", tr("Storage account"), tr("Change the storage account"), new QLineEdit,
        [](auto &it) -> auto & { return it.azure.account; });
    add(
        form_, "azure.container", tr("Container"), tr("Change the container"),
        lineWith(tr("Name of an existing container")), [](auto &it) -> auto & { return it.azure.container; });
    add(
        form_, "azure.key_type", tr("Key type"), tr("Change the credentials"),
        choiceOf(tr("Account access key"), tr("Shared access signature (SAS)")),
        [](auto &it) -> auto & { return it.azure.keyType; });
    const QString key = names_.secret(secret_name::azureKey);
    form_->addField(key, tr("Azure key"), new SecretField(workspace_.vault, key));
}

void RepositoryFields::addSftpFields()
{
    add(
        form_, "sftp.host", tr("SFTP server"), tr("Change the SFTP server"),
        lineWith(tr("e.g. %1").arg(QStringLiteral("backup.example.net"))),
        [](auto &it) -> auto & { return it.sftp.host; });
    add(
        form_, "sftp.port", tr("SFTP port"), tr("Change the port"), storePortField(),
        [](auto &it) -> auto & { return it.sftp.port; });
    add(
        form_, "sftp.user", tr("SFTP user"), tr("Change the SFTP user"), new QLineEdit,
        [](auto &it) -> auto & { return it.sftp.user; });
    const QString key = names_.secret(secret_name::sftpKey);
    form_->addField(key, tr("Private key"), new PrivateKeyField(workspace_.vault, key));
    auto *hostKeys = new QPlainTextEdit;
    hostKeys->setTabChangesFocus(true);
    hostKeys->setLineWrapMode(QPlainTextEdit::NoWrap);
    hostKeys->setFixedHeight(hostKeys->fontMetrics().lineSpacing() * 4 + 16);
    add(
        form_, "sftp.host_key", tr("Host keys"), tr("Change the host keys"), hostKeys,
        [](auto &it) -> auto & { return it.sftp.hostKey; },
        tr("The output of cat /etc/ssh/ssh_host_*_key.pub on the server."));
}

void RepositoryFields::addOptions(Form *form)
{
    options_ = form;
    if (form != form_)
        addPathField(form, tr("The directory inside the bucket or container."));
    add(
        form, "s3.kms_key_id", tr("KMS key"), tr("Change the KMS key"), lineWith(tr("The bucket’s default")),
        [](auto &it) -> auto & { return it.s3.kmsKeyId; }, tr("ID, ARN or alias of a key for server-side encryption."));
    add(
        form, "azure.endpoint", tr("Azure endpoint"), tr("Change the endpoint"), new QLineEdit,
        [](auto &it) -> auto & { return it.azure.endpoint; });
    add(
        form, "azure.port", tr("Azure port"), tr("Change the port"), storePortField(),
        [](auto &it) -> auto & { return it.azure.port; });
    add(
        form, "azure.uri_style", tr("Azure address style"), tr("Change the address style"),
        choiceOf(tr("account.endpoint (default)"), tr("endpoint/account (self-hosted)")),
        [](auto &it) -> auto & { return it.azure.uriStyle; });
    addCaField(
        form, "azure.ca_file", tr("Azure CA"), [](auto &it) -> auto & { return it.azure.caFile; });
}

void RepositoryFields::addPassphrase(Form *form)
{
    passphrase_ = form;
    const QString name = names_.secret(secret_name::repositoryCipher);
    form->addField(name, names_.number == 1 ? tr("Passphrase") : tr("Second passphrase"),
                   new SecretField(workspace_.vault, name), tr("Decrypts the backups of the earlier cluster."));
}

void RepositoryFields::addSchedule(Form *form)
{
    schedule_ = form;
    const auto schedule = [&](const char *key, const QString &text, const QString &help, const QString &step,
                              QString RepositorySettings::*member) {
        auto *editor = new ScheduleField;
        const QString field = names_.key(key);
        const int number = names_.number;
        form->addField(field, text, editor, help);
        bindings_.follow(editor,
                         [=](const Project &project) { editor->setOnCalendar(settingsIn(project, number).*member); });
        connect(editor, &ScheduleField::edited, this, [=, this](const QString &value) {
            bindings_.edit(editor, step, field, [&](Project &project) { settingsIn(project, number).*member = value; });
        });
    };
    schedule("full_schedule", tr("Full backup"), {}, tr("Change the full backup schedule"),
             &RepositorySettings::fullSchedule);
    schedule("differential_schedule", tr("Differential"), tr("Changes since the last full backup."),
             tr("Change the differential backup schedule"), &RepositorySettings::differentialSchedule);
    schedule("incremental_schedule", tr("Incremental"),
             tr("Changes since the last backup. Shortens the WAL replay of a restore."),
             tr("Change the incremental backup schedule"), &RepositorySettings::incrementalSchedule);
    add(
        form, "retain_days", tr("Retention"), tr("Change the retention"), countField(tr(" days")),
        [](auto &it) -> auto & { return it.retainDays; },
        tr("How far back you can restore. A full backup expires once the next one is older than this period."));
    add(
        form, "retain_differential", tr("Keep differential"), tr("Change the differential backup retention"),
        countField(tr(" backups")), [](auto &it) -> auto & { return it.retainDifferential; });
}

void RepositoryFields::follow()
{
    const Project &project = workspace_.document.project();
    const RepositorySettings &repository = settingsIn(project, names_.number);
    const bool any = repository.type != RepositoryType::None;
    const bool isS3 = repository.type == RepositoryType::S3;
    const bool isAzure = repository.type == RepositoryType::Azure;
    const bool isSftp = repository.type == RepositoryType::Sftp;
    const bool isOther = isS3 && (otherS3Project_ == project.id || !isAwsS3(repository.s3));
    const bool keys = isS3 && repository.s3.credentials == S3Credentials::Keys;
    otherS3Project_ = isOther ? std::optional(project.id) : std::nullopt;
    const auto choice = std::find(typeOfChoice.begin(), typeOfChoice.end(), repository.type) - typeOfChoice.begin();
    if (!any && names_.number == 1 && !project.backup.isDeclined)
        type_->setCurrentIndex(-1);
    else
        type_->setCurrentIndex(isOther ? otherS3Choice : static_cast<int>(choice));

    const auto show = [&](Form *form, bool visible, std::initializer_list<const char *> names) {
        for (const char *name : names)
            form->setFieldVisible(names_.key(name), visible);
    };
    show(form_, isS3, {"s3.bucket", "s3.region", "s3.credentials"});
    show(form_, isOther, {"s3.endpoint", "s3.port", "s3.uri_style", "s3.ca_file"});
    show(form_, isAzure, {"azure.account", "azure.container", "azure.key_type"});
    show(form_, isSftp, {"sftp.host", "sftp.port", "sftp.user", "sftp.host_key"});
    show(form_, any, {"encrypt"});
    show(options_, isS3, {"s3.kms_key_id"});
    show(options_, isAzure, {"azure.endpoint", "azure.port", "azure.uri_style", "azure.ca_file"});
    show(options_, options_ == form_ ? any : usesHttps(repository), {"path"});
    if (options_ != form_)
        show(form_, any && !usesHttps(repository), {"path"});
    if (schedule_ == form_)
        show(form_, any, {"full_schedule", "differential_schedule", "retain_days", "retain_differential"});
    for (const auto &[name, visible] : {std::pair{secret_name::s3Key, keys},
                                        {secret_name::s3KeySecret, keys},
                                        {secret_name::azureKey, isAzure},
                                        {secret_name::sftpKey, isSftp}})
        form_->setFieldVisible(names_.secret(name), visible);
    host_->follow();
    if (profile_ != nullptr)
        profile_->setOffered(keys);
    passphrase_->setFieldVisible(names_.secret(secret_name::repositoryCipher),
                                 any && repository.encrypt && project.backup.startFromBackup
                                     && project.backup.startFromRepository == names_.number);
}

} // namespace howdah::ui
