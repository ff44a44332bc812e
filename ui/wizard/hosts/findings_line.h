#pragma once

#include "ui/document/project_document.h"

#include <QWidget>

namespace howdah::ui {

class ElidedLabel;
class StateIcon;

/// The worst finding about the cluster name, the shared SSH settings or the roles. Always one line high, so that nothing below it moves.
class FindingsLine final : public QWidget {
    Q_OBJECT

public:
    explicit FindingsLine(ProjectDocument &document, QWidget *parent = nullptr);
    [[nodiscard]] QString text() const;

private:
    void follow();

    ProjectDocument &document_;
    StateIcon *icon_;
    ElidedLabel *text_;
};

} // namespace howdah::ui
