#pragma once

#include "core/run/survey/key_figures.h"

#include <QWidget>

class QLabel;

namespace howdah::ui {

/// The numbers with which Overview begins.
class FigureRow final : public QWidget {
    Q_OBJECT

public:
    explicit FigureRow(QWidget *parent = nullptr);

    void setFigures(const std::vector<KeyFigure> &figures);

private:
    std::vector<QLabel *> values_;
};

} // namespace howdah::ui
