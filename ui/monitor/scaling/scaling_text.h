#pragma once

#include <QCoreApplication>

namespace howdah::ui {

struct ScalingText {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::ScalingText)
};

} // namespace howdah::ui
