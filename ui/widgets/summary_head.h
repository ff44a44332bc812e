#pragma once

#include "ui/widgets/state.h"

#include <QWidget>

class QLabel;

namespace howdah::ui {

class StateIcon;

/// The top of a daily page: the state in one sentence, a muted line below it, and the page's buttons at the right, the main one last.
class SummaryHead final : public QWidget {
    Q_OBJECT

public:
    explicit SummaryHead(const QList<QWidget *> &buttons);

    void setSummary(State state, const QString &headline, const QString &note = {});
    [[nodiscard]] QString text() const;

private:
    StateIcon *icon_;
    QLabel *headline_;
    QLabel *note_;
};

} // namespace howdah::ui
