#pragma once

#include <QDateTime>
#include <QWidget>

class QRadioButton;

namespace howdah::ui {

class MomentField;

/// Now, or at a moment that is written.
class WhenField final : public QWidget {
    Q_OBJECT

public:
    /// `timeName` is what a screen reader calls the time.
    explicit WhenField(const QString &timeName, QWidget *parent = nullptr);

    [[nodiscard]] bool isLater() const;
    [[nodiscard]] QDateTime time() const;   ///< UTC; invalid = now
    [[nodiscard]] QString obstacle() const; ///< why the chosen time cannot be taken; "" = it can

Q_SIGNALS:
    void changed();

private:
    QRadioButton *now_;
    QRadioButton *at_;
    MomentField *time_;
};

} // namespace howdah::ui
