#pragma once

#include <QScrollArea>

namespace howdah::ui {

/// As high as its content, whose texts may wrap. It scrolls only if the layout has less room.
class FittedScrollArea final : public QScrollArea {
    Q_OBJECT

public:
    explicit FittedScrollArea(QWidget *content, QWidget *parent = nullptr);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace howdah::ui
