#pragma once

#include "ui/widgets/viewers/diff_view.h"
#include "ui/wizard/review/plan_items.h"

#include <QWidget>

class QButtonGroup;
class QLabel;
class QToolButton;

namespace howdah::ui {

class Card;

/// One entry of the plan, read in full: a file's changes, or commands by their labels. A button shows the full scripts instead.
class ItemView final : public QWidget {
    Q_OBJECT

public:
    explicit ItemView(QWidget *parent = nullptr);
    void leaveKeysToAnother(); ///< for the second of two on one page

    void setItem(const std::optional<PlanItem> &item);
    /// Instead of an item: what there is to say when none is there.
    void setNothing(const QString &text);
    [[nodiscard]] DiffView *view() const { return view_; }
    void setMode(DiffView::Mode mode);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void showItem();
    void copy() const;

    std::optional<PlanItem> item_;
    QWidget *head_;
    QLabel *name_;
    QLabel *note_;
    QWidget *modes_;
    QButtonGroup *group_;
    QToolButton *script_;
    QToolButton *copy_;
    QLabel *warning_;
    DiffView *view_;
    QLabel *nothing_;
};

} // namespace howdah::ui
