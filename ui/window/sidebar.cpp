#include "ui/window/sidebar.h"

#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/navigation_row.h"
#include "ui/wizard/step_rail.h"

#include <QPainter>
#include <QPushButton>
#include <QStyleOption>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

class PlaceButton final : public QPushButton {
public:
    PlaceButton(const Sidebar &sidebar, Place place) : sidebar_(sidebar), place_(place) {}

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        QStyleOption option;
        option.initFrom(this);
        const bool isHeading = icon().isNull();
        paintNavigationRow(painter, option,
                           {accessibleName(), icon(), !isHeading && sidebar_.current() == place_, {}, isHeading});
    }

private:
    const Sidebar &sidebar_;
    Place place_;
};

} // namespace

Sidebar::Sidebar(StepRail *steps) : steps_(steps), setUp_(new QWidget), column_(new QVBoxLayout(new QWidget))
{
    setAccessibleName(tr("Pages"));
    auto *pages = new QVBoxLayout;
    addRow(*pages, Place::Monitor, tr("Monitor"));
    addRow(*pages, Place::Overview, tr("Overview"), "speedometer");
    addRow(*pages, Place::Events, tr("Events"), "view-history");
    addRow(*pages, Place::Charts, tr("Charts"), "charts");
    addRow(*pages, Place::Activity, tr("Activity"), "users");
    addRow(*pages, Place::Logs, tr("Logs"), "view-list-details");
    pages->addSpacing(8);
    addRow(*pages, Place::Backups, tr("Backups"), "backup");
    addRow(*pages, Place::Databases, title(Step::Databases), "server-database");
    addRow(*pages, Place::Tables, tr("Table health"), "edit-clear-history");
    addRow(*pages, Place::Parameters, title(Step::Parameters), "configure");
    auto *wizard = new QVBoxLayout(setUp_);
    addRow(*wizard, Place::SetUp, tr("Set up"));
    wizard->addWidget(steps);
    steps->show();
    for (QVBoxLayout *group : {pages, wizard}) {
        group->setContentsMargins(0, 0, 0, 0);
        group->setSpacing(0);
    }
    column_->setContentsMargins(0, 2, 0, 0);
    column_->setSpacing(4);
    column_->addLayout(pages);
    column_->addWidget(setUp_);
    column_->addStretch(1);
    setWidget(column_->parentWidget());
    widget()->setBackgroundRole(QPalette::AlternateBase);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setNarrow(false);
}

void Sidebar::addRow(QVBoxLayout &group, Place place, const QString &title, const char *picture)
{
    auto *row = new PlaceButton(*this, place);
    row->setAccessibleName(title);
    row->setToolTip(title);
    if (picture != nullptr)
        row->setIcon(icon(QLatin1String(picture)));
    row->setAutoDefault(false);
    row->setFocusPolicy(Qt::TabFocus);
    row->setFixedHeight(picture == nullptr ? rowHeight() - 6 : rowHeight());
    row->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    connect(row, &QPushButton::clicked, this, [this, place] { Q_EMIT chosen(place); });
    group.addWidget(row);
    rows_.insert(place, row);
}

void Sidebar::setCurrent(std::optional<Place> place)
{
    current_ = place;
    steps_->selectionModel()->select(steps_->currentIndex(), place == Place::SetUp ? QItemSelectionModel::ClearAndSelect
                                                                                   : QItemSelectionModel::Clear);
    for (const auto &[own, row] : rows_.asKeyValueRange())
        row->setAccessibleDescription(own == place ? tr("current page") : QString());
    widget()->update();
}

void Sidebar::setOffered(Place place, bool isOffered)
{
    rows_[place]->setVisible(isOffered);
}

void Sidebar::setStepsFirst(bool isFirst)
{
    column_->removeWidget(setUp_);
    column_->insertWidget(isFirst ? 0 : 1, setUp_);
}

void Sidebar::setNarrow(bool isNarrow)
{
    setFixedWidth(isNarrow ? narrowSidebar : wideSidebar);
}

} // namespace howdah::ui
