#pragma once

#include "ui/monitor/text_rows.h"

namespace howdah::ui {

/// What was found, a line each: "pg1: off; …" has pg1 as its name, which stands in a column before the rest.
class FoundList final : public TextRows {
    Q_OBJECT

public:
    using TextRows::TextRows;

    void setFound(const QStringList &lines);

private:
    QStringList lines_;
};

} // namespace howdah::ui
