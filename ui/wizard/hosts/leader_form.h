#pragma once

#include "ui/document/project_document.h"

#include <QWidget>

class QCheckBox;

namespace howdah::ui {

/// Whether one host is the first leader, and whether it can be promoted at all.
class LeaderForm final : public QWidget {
    Q_OBJECT

public:
    LeaderForm(ProjectDocument &document, int row, QWidget *parent = nullptr);

private:
    void follow();

    ProjectDocument &document_;
    int row_;
    QCheckBox *leader_;
    QCheckBox *never_;
};

} // namespace howdah::ui
