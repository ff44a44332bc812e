#pragma once

#include <QCoreApplication>

namespace howdah {

struct KitText {
    Q_DECLARE_TR_FUNCTIONS(howdah::Kit)
};

} // namespace howdah
