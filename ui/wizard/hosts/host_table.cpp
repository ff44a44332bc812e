#include "ui/wizard/hosts/host_table.h"

#include "ui/theme/tokens.h"
#include "ui/widgets/text.h"
#include "ui/wizard/hosts/host_row.h"
#include "ui/wizard/hosts/ssh_aliases.h"

#include <QEvent>
#include <QGridLayout>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>
#include <tuple>

namespace howdah::ui {

namespace {
constexpr int titleRowHeight = 26;
} // namespace

HostTable::HostTable(Workspace &workspace, QWidget *parent)
    : QScrollArea(parent),
      workspace_(workspace),
      content_(new QWidget),
      grid_(new QGridLayout),
      aliases_(ownSshAliases()),
      rowHeight_(std::max(36, fontMetrics().height() + 18))
{
    setObjectName(QStringLiteral("hosts"));
    setAccessibleName(tr("Hosts"));
    auto *layout = new QVBoxLayout(content_);
    layout->setContentsMargins(10, 0, 6, 0);
    layout->setSpacing(0);
    layout->addLayout(grid_);
    layout->addStretch(1);
    grid_->setHorizontalSpacing(6);
    grid_->setVerticalSpacing(0);
    grid_->setRowMinimumHeight(0, titleRowHeight);
    for (const auto &[column, title, stretch] : {std::tuple(HostRow::Name, tr("Name"), 4),
                                                 {HostRow::Address, tr("Address"), 7},
                                                 {HostRow::Postgres, tr("Roles"), 0},
                                                 {HostRow::Options, tr("SSH and options"), 0},
                                                 {HostRow::System, tr("System"), 5},
                                                 {HostRow::Status, tr("Status"), 0}}) {
        grid_->addWidget(mutedLabel(title), 0, column);
        grid_->setColumnStretch(column, stretch);
    }
    grid_->setColumnMinimumWidth(HostRow::Status, fontMetrics().averageCharWidth() * 21);
    setWidget(content_);
    setWidgetResizable(true);
    setFocusPolicy(Qt::NoFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    content_->setBackgroundRole(QPalette::Base);
}

HostTable::~HostTable()
{
    qDeleteAll(rows_); // before their widgets, which lose the focus when they are destroyed
}

void HostTable::attach(QWidget *previous)
{
    previous_ = previous;
    connect(&workspace_.document, &ProjectDocument::changed, this, &HostTable::follow);
    connect(&workspace_.knowledge, &HostKnowledge::changed, this, &HostTable::follow);
    connect(&workspace_.check, &HostCheck::runningChanged, this, &HostTable::follow);
    connect(workspace_.interaction.get(), &WindowInteraction::questionsChanged, this, &HostTable::follow,
            Qt::QueuedConnection);
    follow();
}

void HostTable::follow()
{
    const auto count = static_cast<qsizetype>(workspace_.document.project().hosts.size());
    const bool grows = rows_.size() < count;
    while (rows_.size() < count)
        addRow();
    while (rows_.size() > count) {
        grid_->setRowMinimumHeight(static_cast<int>(rows_.size()), 0);
        rows_.takeLast()->discard();
    }
    if (grows)
        orderTabs();
    current_ = std::clamp(current_, 0, std::max(0, static_cast<int>(count) - 1));
    for (HostRow *row : std::as_const(rows_))
        row->refresh();
    content_->update();
}

void HostTable::addRow()
{
    const int index = static_cast<int>(rows_.size());
    auto *row = new HostRow(workspace_, index, *grid_, aliases_, this);
    rows_ << row;
    grid_->setRowMinimumHeight(index + 1, rowHeight_);
    connect(row, &HostRow::selected, this, [this, index] { setCurrentRow(index); });
    connect(row, &HostRow::optionsRequested, this, [this, index] { Q_EMIT optionsRequested(index); });
    connect(row, &HostRow::removalRequested, this, [this, index] { Q_EMIT removalRequested(index); });
    connect(row, &HostRow::listPasted, this, &HostTable::listPasted);
    connect(row, &HostRow::addressEntered, this, [this, index] {
        if (index + 1 < rows_.size())
            focusAddress(index + 1);
        else
            Q_EMIT lastAddressEntered();
    });
}

void HostTable::orderTabs()
{
    QWidget *last = previous_;
    const auto append = [&last](QWidget *next) {
        setTabOrder(last, next);
        last = next;
    };
    for (const HostRow *row : std::as_const(rows_))
        append(row->widget(HostRow::Address));
    for (const HostRow *row : std::as_const(rows_)) {
        for (const HostRow::Column column : {HostRow::Name, HostRow::Postgres, HostRow::Etcd, HostRow::Haproxy,
                                             HostRow::Backup, HostRow::Options, HostRow::Remove})
            append(row->widget(column));
    }
}

void HostTable::setCurrentRow(int row)
{
    if (row < 0 || row >= rows_.size())
        return;
    current_ = row;
    ensureVisible(0, titleRowHeight + row * rowHeight_ + rowHeight_ / 2, 0, rowHeight_ / 2 - 4);
    content_->update();
    Q_EMIT rowSelected();
}

void HostTable::focusAddress(int row)
{
    if (row < 0 || row >= rows_.size())
        return;
    content_->resize(content_->width(),
                     std::max(content_->height(), titleRowHeight + (row + 1) * rowHeight_)); // a new row
    rows_[row]->widget(HostRow::Address)->setFocus(Qt::TabFocusReason);
    setCurrentRow(row);
}

QWidget *HostTable::optionsButton(int row) const
{
    return rows_.at(row)->widget(HostRow::Options);
}

int HostTable::heightForRows(int rows) const
{
    return titleRowHeight + rows * rowHeight_ + 2 * frameWidth();
}

bool HostTable::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == content_ && event->type() == QEvent::Paint) { // QScrollArea filters its widget's events
        const Tokens &tokens = tokensOf(palette());
        QPainter painter(content_);
        painter.fillRect(0, 0, content_->width(), titleRowHeight, tokens.header);
        if (!rows_.isEmpty()) {
            const int top = titleRowHeight + current_ * rowHeight_;
            painter.fillRect(0, top, content_->width(), rowHeight_, tokens.accent.soft);
            painter.fillRect(0, top, 3, rowHeight_, tokens.accent.text);
        }
    }
    return QScrollArea::eventFilter(watched, event);
}

} // namespace howdah::ui
