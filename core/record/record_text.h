#pragma once

#include <QCoreApplication>

namespace howdah {

struct RecordText {
    Q_DECLARE_TR_FUNCTIONS(howdah::Record)
};

} // namespace howdah
