#pragma once

#include "ui/monitor/text_rows.h"

namespace howdah::ui {

/// What happens now, in numbered sentences.
class EffectList final : public TextRows {
    Q_OBJECT

public:
    using TextRows::TextRows;

    void setEffects(const QStringList &effects);

private:
    QStringList effects_;
};

} // namespace howdah::ui
