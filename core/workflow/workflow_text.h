#pragma once

#include <QCoreApplication>

namespace howdah {

/// Texts for people, in the language of the program. A program that installs no translator shows English.
struct WorkflowText {
    Q_DECLARE_TR_FUNCTIONS(howdah::Workflow)
};

} // namespace howdah
