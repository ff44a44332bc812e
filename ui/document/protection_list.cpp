#include "ui/document/protection_list.h"

#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QGridLayout>
#include <QToolButton>

#include <algorithm>

namespace howdah::ui {

struct ProtectionList::Row {
    StateIcon *icon = new StateIcon;
    ElidedLabel *title = new ElidedLabel({}, Qt::ElideRight);
    QLabel *text = textLabel();
    QToolButton *button = new QToolButton;
    Task task;

    void setVisible(bool visible) const
    {
        for (QWidget *part : std::initializer_list<QWidget *>{icon, title, text})
            part->setVisible(visible);
        button->setVisible(visible && task.id != TaskId::None);
    }
};

State stateOf(const Protection &protection)
{
    if (protection.count(ProtectionState::NotMet) > 0)
        return State::Warning;
    return protection.isMet() ? State::Ok : State::Unknown;
}

ProtectionList::ProtectionList(const ProtectionWatch &watch, Shape shape, std::vector<TaskId> ownTasks)
    : watch_(watch), shape_(shape), ownTasks_(std::move(ownTasks))
{
    setProperty("helpTopic", QStringLiteral("production.md#protection"));
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(12, 6, 8, 6);
    grid->setHorizontalSpacing(10);
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(2, 1);
    for (int id = 0; id <= static_cast<int>(ProtectionId::HostLoss); ++id)
        addRow(name(static_cast<ProtectionId>(id)));
    addRow(QStringLiteral("met"));
    rows_.back()->icon->setState(State::Ok);
    rows_.back()->title->setText(tr("Met"));
    connect(&watch, &ProtectionWatch::changed, this, &ProtectionList::refresh);
    refresh();
}

void ProtectionList::addRow(const QString &id)
{
    auto *grid = static_cast<QGridLayout *>(layout());
    const int number = static_cast<int>(rows_.size()) * 2;
    Row *row = rows_.emplace_back(std::make_shared<Row>()).get();
    row->text->setObjectName(id);
    row->button->setObjectName(id);
    row->button->setAutoRaise(true);
    row->button->setFocusPolicy(Qt::TabFocus);
    row->button->setCursor(Qt::PointingHandCursor);
    QFont underlined = font();
    underlined.setUnderline(true);
    row->button->setFont(underlined);
    row->title->setMinimumHeight(row->button->sizeHint().height());
    row->text->setForegroundRole(QPalette::PlaceholderText);
    grid->addWidget(row->icon, number, 0);
    if (shape_ == Shape::Table) {
        grid->addWidget(row->title, number, 1);
        grid->addWidget(row->text, number, 2);
    } else {
        row->text->setContentsMargins(0, 0, 0, 4);
        grid->addWidget(row->title, number, 1, 1, 2);
        grid->addWidget(row->text, number + 1, 1, 1, 3);
    }
    grid->addWidget(row->button, number, 3, Qt::AlignRight);
    connect(row->button, &QToolButton::clicked, this, [this, row] { requestTask(*this, row->task); });
}

void ProtectionList::refresh()
{
    const std::vector<ProtectionLine> &lines = watch_.current().lines;
    QStringList joined;
    for (std::size_t index = 0; index + 1 < rows_.size(); ++index) {
        const bool exists = index < lines.size();
        const bool isJoined = exists && shape_ == Shape::Column && lines[index].state == ProtectionState::Met;
        if (isJoined)
            joined << titleOf(lines[index].id);
        else if (exists)
            showLine(*rows_[index], lines[index]);
        rows_[index]->setVisible(exists && !isJoined);
    }
    rows_.back()->text->setText(joined.join(QStringLiteral(" · ")));
    rows_.back()->setVisible(!joined.isEmpty());
}

void ProtectionList::showLine(Row &row, const ProtectionLine &line) const
{
    const bool isMet = line.state == ProtectionState::Met;
    const QString action = withFieldLabels(withoutCommand(line.action));
    const Task task = isMet ? Task() : tasksIn(line.action).front();
    const bool isOwn = std::ranges::count(ownTasks_, task.id) > 0;
    row.task = isOwn ? Task() : task;
    row.icon->setState(stateOf(Protection{{line}}));
    row.title->setText(titleOf(line.id));
    row.text->setText(isOwn ? line.text + u' ' + action : line.text);
    row.button->setText(task.title());
    row.button->setAccessibleName(QStringLiteral("%1: %2").arg(titleOf(line.id), task.title()));
    row.button->setToolTip(action);
}

} // namespace howdah::ui
