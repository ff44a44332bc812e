#pragma once

#include <QToolButton>

namespace howdah::ui {

/// The title of a collapsible group of settings. Checked means open; it starts closed.
class Fold final : public QToolButton {
    Q_OBJECT

public:
    /// `content`, if given, is visible while the fold is open. The caller places both in a layout.
    explicit Fold(const QString &title, QWidget *content = nullptr);

    [[nodiscard]] QWidget *content() const { return content_; }

private:
    QWidget *content_;
};

} // namespace howdah::ui
