#pragma once

#include "ui/monitor/operations/operation_run.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QScrollArea;

namespace howdah::ui {

class FactGrid;
class InlineQuestion;
class StateIcon;

/// What is seen of an operation on its way, with measured times, and its end.
class OperationProgress final : public QWidget {
    Q_OBJECT

public:
    explicit OperationProgress(OperationRun &run, QWidget *parent = nullptr);

    void setTitle(const QString &title);

private:
    void note(qint64 milliseconds, const QString &text);
    void showEnd();
    void tick();
    void askForRoom();
    void showNewest();

    OperationRun &run_;
    std::vector<std::pair<qint64, QString>> notes_;
    StateIcon *icon_;
    QLabel *title_;
    QLabel *clock_;
    FactGrid *list_;
    InlineQuestion *end_;
    QScrollArea *scroll_ = nullptr;
    bool follows_ = true; ///< until the reader scrolls back
    QTimer timer_;
};

} // namespace howdah::ui
