#pragma once

#include <QCheckBox>
#include <QTimer>

namespace howdah::ui {

/// "Keep fresh": says every minute that it is time to look, while it is on and can be seen. The choice is kept in the program's settings.
class FreshSwitch final : public QCheckBox {
    Q_OBJECT

public:
    explicit FreshSwitch(QWidget *parent = nullptr);

    [[nodiscard]] bool isTicking() const { return next_.isActive(); }

Q_SIGNALS:
    void due();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void follow();

    QTimer next_;
};

} // namespace howdah::ui
