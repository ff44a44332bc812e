#pragma once

#include "ui/document/workspace.h"
#include "ui/widgets/forms/form_page.h"

class QComboBox;

namespace howdah::ui {

class AwsProfileField;
class BucketCard;
class FieldBindings;
class MeaningCard;

/// Where backups go, when they are made and how long they are kept.
class BackupsPage final : public FormPage {
    Q_OBJECT

public:
    explicit BackupsPage(Workspace &workspace, QWidget *parent = nullptr);

private:
    void addRepositoryField();
    void addS3Fields();
    void addCredentialFields();
    void addPathField(Form *form, const QString &help);
    void addScheduleFields(Form *form);
    void addRestoreFields(Form *form);
    void chooseRepository();
    void rememberOtherS3();
    void restoreOtherS3(Project &project) const;
    void setRegion(Project &project, const QString &region) const;
    void follow();

    Workspace &workspace_;
    FieldBindings *bindings_;
    MeaningCard *meaning_;
    BucketCard *bucket_;
    Form *form_;
    Form *options_ = nullptr;
    QComboBox *type_ = nullptr;
    AwsProfileField *profile_ = nullptr;
    /// The id of the project while "Other S3-compatible storage" is shown. The fields stay even if their values come to match AWS S3.
    std::optional<QString> otherS3Project_;
    /// By project id: the settings of "Other S3-compatible storage" when another entry of the list was chosen.
    QMap<QString, S3Settings> otherS3Settings_;
};

} // namespace howdah::ui
