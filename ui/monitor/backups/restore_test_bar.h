#pragma once

#include "ui/document/workspace.h"

#include <QWidget>

#include <array>

class QLabel;
class QPushButton;

namespace howdah::ui {

class ChipLabel;

/// The last restore test of each repository, and the button that runs a test.
class RestoreTestBar final : public QWidget {
    Q_OBJECT

public:
    explicit RestoreTestBar(QWidget *parent = nullptr);

    void refresh(const ClusterMonitor &monitor, bool readOnly);

Q_SIGNALS:
    void testRequested();

private:
    std::array<ChipLabel *, 2> results_;
    QPushButton *test_;
};

} // namespace howdah::ui
