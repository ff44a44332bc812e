#pragma once

#include <QWidget>

#include <vector>

class QGridLayout;
class QLabel;

namespace howdah::ui {

struct FactRow {
    QString label;
    QString value;
    bool code = false; ///< fixed width
    bool operator==(const FactRow &) const = default;
};

/// Labelled values below each other. Values can be selected and copied; they are changed in place.
class FactGrid final : public QWidget {
    Q_OBJECT

public:
    explicit FactGrid(QWidget *parent = nullptr);

    /// For rows that change with each look: a selection would not last, and such text takes several times as long to lay out. Before the first rows.
    void setFleeting() { interaction_ = Qt::NoTextInteraction; }
    void setRows(const std::vector<FactRow> &rows); ///< those without a value are left out

private:
    QGridLayout *grid_;
    Qt::TextInteractionFlags interaction_ = Qt::TextSelectableByMouse;
    std::vector<std::pair<QLabel *, QLabel *>> labels_;
};

} // namespace howdah::ui
