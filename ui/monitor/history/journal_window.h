#pragma once

#include "core/history/log_watch.h"
#include "ui/document/background.h"
#include "ui/document/workspace.h"

#include <QDialog>
#include <QTimer>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace howdah::ui {

class LogView;
class TroubleLine;

/// The journals of the cluster's services as one log, followed line by line or read up to a moment, in a window of its own.
class JournalWindow final : public QDialog {
    Q_OBJECT

public:
    /// `host`: whose lines are shown at first; "" = all hosts'.
    JournalWindow(Workspace &workspace, const QString &host, QWidget *parent = nullptr);
    void reject() override;

    void read(); ///< anew, as the fields say
    void showNews(LogWatch::News news);

private:
    [[nodiscard]] QLayout *makeChoices(const QString &host);
    [[nodiscard]] QLayout *makeSearch();
    void readTypedMoment();
    void showLines(std::size_t first);

    Workspace &workspace_;
    const Project project_;
    QComboBox *host_;
    QComboBox *unit_;
    QLineEdit *moment_;
    QPushButton *earlier_;
    QLabel *status_;
    TroubleLine *trouble_;
    LogView *log_;
    QDateTime until_; ///< invalid = now, and what comes
    MergedLog merged_;
    QTimer drain_;
    bool again_ = false; ///< something else was chosen while hosts are read
    std::unique_ptr<LogWatch> watch_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
