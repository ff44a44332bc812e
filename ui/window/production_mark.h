#pragma once

#include <QPointer>
#include <QWidget>

namespace howdah::ui {

/// A band in the colour of production along the top of a window, and of every dialog that comes from it.
class ProductionMark final : public QObject {
    Q_OBJECT

public:
    explicit ProductionMark(QWidget *window);

    void setOn(bool on);
    [[nodiscard]] bool marks(const QWidget &window) const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void mark(QWidget &window);

    QWidget *window_;
    QList<QPointer<QWidget>> bands_;
};

} // namespace howdah::ui
