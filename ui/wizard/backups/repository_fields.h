#pragma once

#include "core/project/repositories.h"
#include "ui/document/workspace.h"

class QComboBox;

namespace howdah::ui {

class AwsProfileField;
class BackupHostFields;
class FieldBindings;
class Form;

/// The fields of one repository. Only those that its type uses are visible.
class RepositoryFields final : public QObject {
    Q_OBJECT

public:
    /// `number`: 1 or 2. The fields of the second have no mnemonics, which would repeat those of the first.
    RepositoryFields(Workspace &workspace, FieldBindings &bindings, int number, QObject *parent);

    /// Type, location, credentials and encryption. Call it first.
    void addLocation(Form *form);
    void addSchedule(Form *form);
    /// The path inside a bucket or container, which is rarely changed.
    void addOptions(Form *form);
    /// The passphrase of existing backups, for start_from_backup.
    void addPassphrase(Form *form);
    /// Call it after every change of the project, once all fields have been added.
    void follow();

private:
    [[nodiscard]] QString label(const QString &text) const;
    /// An accessor for FieldBindings, made from one that takes the RepositorySettings.
    template <typename Access> [[nodiscard]] auto inRepository(Access access) const;
    template <typename Editor, typename Access>
    Editor *add(Form *form, const char *key, const QString &text, const QString &step, Editor *editor, Access access,
                const QString &help = {});
    template <typename Access> void addCaField(Form *form, const char *key, const QString &text, Access access);
    void addTypeField();
    void addPathField(Form *form, const QString &help);
    void addS3Fields();
    void addS3CredentialFields();
    void addAzureFields();
    void addSftpFields();
    void chooseType();
    void rememberOtherS3();
    void setRegion(Project &project, const QString &region) const;

    Workspace &workspace_;
    FieldBindings &bindings_;
    const Repository names_; ///< only its number and prefixes are current
    Form *form_ = nullptr;
    Form *schedule_ = nullptr;
    Form *options_ = nullptr;
    Form *passphrase_ = nullptr;
    QComboBox *type_ = nullptr;
    AwsProfileField *profile_ = nullptr;
    BackupHostFields *host_ = nullptr;
    /// The id of the project while "Other S3-compatible storage" is shown. The fields stay even if their values come to match AWS S3.
    std::optional<QString> otherS3Project_;
    /// By project id: the settings of "Other S3-compatible storage" when another entry of the list was chosen.
    QMap<QString, S3Settings> otherS3Settings_;
};

} // namespace howdah::ui
