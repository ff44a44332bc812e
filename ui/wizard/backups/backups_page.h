#pragma once

#include "ui/document/workspace.h"
#include "ui/widgets/forms/form_page.h"

namespace howdah::ui {

class BucketCard;
class FieldBindings;
class MeaningCard;
class RepositoryFields;

/// Where backups go, when they are made and how long they are kept.
class BackupsPage final : public FormPage {
    Q_OBJECT

public:
    explicit BackupsPage(Workspace &workspace, QWidget *parent = nullptr);

private:
    void addRestoreFields(Form *form);
    void follow();

    Workspace &workspace_;
    FieldBindings *bindings_;
    MeaningCard *meaning_;
    BucketCard *bucket_;
    RepositoryFields *first_;
    RepositoryFields *second_;
    Form *options_ = nullptr;
};

} // namespace howdah::ui
