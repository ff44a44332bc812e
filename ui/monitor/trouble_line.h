#pragma once

#include "core/base/error.h"

#include <QWidget>

class QLabel;

namespace howdah::ui {

/// What was tried, the host's own words, and what to do: a line each.
[[nodiscard]] QString troubleText(const Error &error);

/// What could not be read, above what was. Takes no room while there is nothing to say.
class TroubleLine final : public QWidget {
    Q_OBJECT

public:
    explicit TroubleLine(QWidget *parent = nullptr);

    void setText(const QString &text);
    [[nodiscard]] QString text() const;

private:
    QLabel *text_;
};

} // namespace howdah::ui
