#include "ui/wizard/step_rail.h"

#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/data_role.h"
#include "ui/widgets/navigation_row.h"

#include <QStyledItemDelegate>

namespace howdah::ui {

namespace {

class StepDelegate final : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &, const QModelIndex &) const override
    {
        return {narrowSidebar / 2, rowHeight()};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        paintNavigationRow(*painter, option,
                           {index.data().toString(), index.data(Qt::DecorationRole).value<QIcon>(),
                            option.state.testFlag(QStyle::State_Selected), index.data(StateRole).value<State>()});
    }
};

} // namespace

StepModel::StepModel(Workspace &workspace, QObject *parent) : QAbstractListModel(parent), workspace_(workspace)
{
    followStatus(workspace, this, [this] { update(); });
    connect(&workspace.deployment, &Deployment::events, this, &StepModel::update);
    update();
}

void StepModel::setVisited(const VisitedSteps &visited)
{
    visited_ = visited;
    update();
}

int StepModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(wizardSteps.size());
}

QVariant StepModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Step step = wizardSteps[static_cast<std::size_t>(index.row())];
    const StepStatus &status = shown_.at(static_cast<std::size_t>(index.row()));
    switch (role) {
    case Qt::DisplayRole: return title(step);
    case Qt::DecorationRole: return icon(iconName(step));
    case SubTextRole: return status.line;
    case StateRole: return QVariant::fromValue(status.state);
    case Qt::ToolTipRole: return QStringLiteral("%1: %2").arg(title(step), status.line);
    case Qt::AccessibleTextRole: return QStringLiteral("%1, %2, %3").arg(title(step), word(status.state), status.line);
    default: return {};
    }
}

void StepModel::update()
{
    for (std::size_t i = 0; i < wizardSteps.size(); ++i) {
        StepStatus now = statusOf(wizardSteps[i], workspace_, visited_);
        if (now == shown_.at(i))
            continue;
        shown_.at(i) = std::move(now);
        const QModelIndex changed = index(static_cast<int>(i));
        Q_EMIT dataChanged(changed, changed);
    }
}

StepRail::StepRail(Workspace &workspace, QWidget *parent) : QListView(parent), steps_(new StepModel(workspace, this))
{
    setModel(steps_);
    setItemDelegate(new StepDelegate(this));
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setMouseTracking(true);
    setAccessibleName(tr("Steps"));
    viewport()->setBackgroundRole(QPalette::AlternateBase);
    viewport()->setAutoFillBackground(true);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setFixedHeight(rowHeight() * static_cast<int>(wizardSteps.size()));
    // The current step can be chosen again while another page is shown.
    for (const auto signal : {&StepRail::pressed, &StepRail::activated}) {
        connect(this, signal, this, [this](const QModelIndex &row) {
            Q_EMIT stepChosen(wizardSteps[static_cast<std::size_t>(row.row())]);
        });
    }
    connect(selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex &current) {
        if (current.isValid())
            Q_EMIT stepChosen(wizardSteps[static_cast<std::size_t>(current.row())]);
    });
}

void StepRail::setStep(Step step)
{
    setCurrentIndex(model()->index(static_cast<int>(step), 0));
}

} // namespace howdah::ui
