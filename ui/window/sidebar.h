#pragma once

#include <QMap>
#include <QScrollArea>

#include <optional>

class QAbstractButton;
class QVBoxLayout;

namespace howdah::ui {

class StepRail;

/// The first five are in the order of MonitorTabs::Tab. Monitor and SetUp stand for the last page that was shown of each.
enum class Place { Overview, Events, Charts, Activity, Logs, Backups, Databases, Tables, Parameters, Monitor, SetUp };

/// Every page of a project, and the steps of its wizard.
class Sidebar final : public QScrollArea {
    Q_OBJECT

public:
    explicit Sidebar(StepRail *steps);

    /// No value: none of them is shown.
    void setCurrent(std::optional<Place> place);
    [[nodiscard]] std::optional<Place> current() const { return current_; }
    void setOffered(Place place, bool isOffered);
    /// For a cluster that does not exist yet.
    void setStepsFirst(bool isFirst);
    void setNarrow(bool isNarrow);

Q_SIGNALS:
    void chosen(howdah::ui::Place place);

private:
    void addRow(QVBoxLayout &group, Place place, const QString &title, const char *picture = nullptr);

    StepRail *steps_;
    QWidget *setUp_;
    QVBoxLayout *column_;
    QMap<Place, QAbstractButton *> rows_;
    std::optional<Place> current_;
};

} // namespace howdah::ui
