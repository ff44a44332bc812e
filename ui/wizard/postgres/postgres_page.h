#pragma once

#include "ui/document/workspace.h"
#include "ui/widgets/forms/form_page.h"

namespace howdah::ui {

class FieldBindings;
class MeaningCard;

/// The settings of PostgreSQL and Patroni: packages, data, databases, availability and passwords.
class PostgresPage final : public FormPage {
    Q_OBJECT

public:
    explicit PostgresPage(Workspace &workspace, QWidget *parent = nullptr);

private:
    void showMessages();
    void showMeaning();

    Workspace &workspace_;
    FieldBindings *bindings_;
    MeaningCard *meaning_;
};

} // namespace howdah::ui
