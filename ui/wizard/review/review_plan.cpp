// The two tabs of the Review page, and how they show a plan.

#include "core/base/moment.h"
#include "core/plan/context.h"
#include "core/record/cluster_record.h"
#include "core/run/journal/time_left.h"
#include "ui/document/protection_list.h"
#include "ui/widgets/card.h"
#include "ui/widgets/data_role.h"
#include "ui/widgets/fitted_scroll_area.h"
#include "ui/widgets/text.h"
#include "ui/wizard/review/gate_list.h"
#include "ui/wizard/review/item_view.h"
#include "ui/wizard/review/plan_model.h"
#include "ui/wizard/review/plan_summary_view.h"
#include "ui/wizard/review/review_page.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSortFilterProxyModel>
#include <QSplitter>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>
#include <tuple>

namespace howdah::ui {

namespace {

/// The entry to read first: a file, preferably of a new host, and there Patroni's configuration or else the longest one.
QModelIndex mainEntryOf(const PlanModel &model, const QStringList &addedHosts, const QString &patroniConfig)
{
    QModelIndex best;
    std::tuple<bool, bool, bool, qsizetype> bestRank;
    for (int group = 0; group < model.rowCount(); ++group) {
        const QModelIndex parent = model.index(group, 0);
        for (int row = 0; row < model.rowCount(parent); ++row) {
            const PlanItem &item = *model.item(model.index(row, 0, parent));
            const bool isPatroni = item.diff && item.diff->name == patroniConfig;
            const std::tuple<bool, bool, bool, qsizetype> rank{item.diff.has_value(),
                                                               addedHosts.contains(item.hosts.value(0)), isPatroni,
                                                               item.diff && !isPatroni ? item.diff->after.size() : 0};
            if (!best.isValid() || rank > bestRank) {
                best = model.index(row, 0, parent);
                bestRank = rank;
            }
        }
    }
    return best;
}

/// For a cluster that exists, without the settings that its last deployment had too.
std::vector<SummarySection> sectionsToReview(const PlanSummary &summary, const ComparedPlan &compared)
{
    std::vector<SummarySection> sections = sectionsOf(summary);
    if (summary.changes.isEmpty() && !compared.plan.steps.empty())
        return sections;
    const std::optional<ClusterRecord> record = recordIn(compared.facts, compared.project.cluster).record;
    if (!record)
        return sections;
    for (const SummarySection &old : sectionsOf(summarizePlan(record->project, compared.facts, {}))) {
        const auto same = std::ranges::find(sections, old.title, &SummarySection::title);
        if (same != sections.end() && !same->needsConfirmation)
            same->lines.removeIf([&](const QString &line) { return old.lines.contains(line); });
    }
    std::erase_if(sections, [](const SummarySection &section) { return section.lines.isEmpty(); });
    return sections;
}

} // namespace

QWidget *ReviewPage::makeSummaryTab()
{
    auto *summary = new Card;
    summary->fill(summaryView_);
    notes_ = new Card(tr("Before you deploy"));
    notes_->fill(list_);
    reason_->setForegroundRole(QPalette::PlaceholderText);
    reason_->setContentsMargins(12, 6, 12, 10);
    notes_->body()->addWidget(reason_);

    auto *side = new QWidget;
    auto *rows = new QVBoxLayout(side);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(8);
    rows->addWidget(notes_, 2);
    rows->addWidget(makeProtectionCard(), 1);

    auto *tab = new QWidget;
    auto *layout = new QHBoxLayout(tab);
    layout->setContentsMargins(0, 8, 0, 0);
    layout->setSpacing(8);
    // The columns keep their widths whatever they contain.
    for (QWidget *column : std::initializer_list<QWidget *>{summary, side})
        column->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    layout->addWidget(summary, 5);
    layout->addWidget(side, 3);
    return tab;
}

QWidget *ReviewPage::makeProtectionCard()
{
    auto *list =
        new ProtectionList(workspace_.protection, ProtectionList::Shape::Column, {TaskId::Check, TaskId::Deploy});
    list->setBackgroundRole(QPalette::Base);
    auto *scroll = new FittedScrollArea(list);
    auto *card = new Card(tr("Protection"), this);
    card->fill(scroll);
    card->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    const auto follow = [this, card, scroll] {
        const Protection &protection = workspace_.protection.current();
        card->setVisible(!protection.lines.empty());
        card->setNote(summaryOf(protection));
        card->setToolTip(protection.isFromCluster ? tr("As found in the running cluster")
                                                  : tr("As planned in the project"));
        scroll->setVisible(!protection.isMet());
    };
    connect(&workspace_.protection, &ProtectionWatch::changed, card, follow);
    follow();
    return card;
}

QWidget *ReviewPage::makeFilesTab()
{
    auto *views = new QSplitter(Qt::Vertical);
    views->setChildrenCollapsible(false);
    views->addWidget(first_);
    views->addWidget(second_);
    second_->setVisible(false);
    second_->leaveKeysToAnother();

    auto *tab = new QSplitter;
    tab->setContentsMargins(0, 8, 0, 0);
    tab->setChildrenCollapsible(false);
    tab->addWidget(makeTree());
    tab->addWidget(views);
    tab->setStretchFactor(1, 1);
    tab->setSizes({320, 600});
    return tab;
}

void ReviewPage::showPlan()
{
    const bool any = shown_ && shown_->isComplete();
    summary_ = any ? summarizePlan(shown_->project, shown_->facts, shown_->plan) : PlanSummary();
    sections_ = any ? sectionsToReview(summary_, *shown_) : std::vector<SummarySection>();
    plan_->setGroups(any ? planGroups(shown_->project, shown_->plan) : std::vector<PlanGroup>{});
    const QString patroniConfig = ClusterPaths(workspace_.document.project().cluster).patroniConfig();
    const QModelIndex entry = filtered_->mapFromSource(mainEntryOf(*plan_, summary_.addedHosts, patroniConfig));
    for (int row = 0; row < filtered_->rowCount(); ++row) {
        const QModelIndex group = filtered_->index(row, 0);
        const bool hasLoss = filtered_->index(0, 0, group).data(LevelRole).toInt() == 3; // a loss is listed first
        tree_->setExpanded(group, group == entry.parent() || hasLoss || !filter_->text().isEmpty());
    }
    if (entry.isValid())
        tree_->setCurrentIndex(entry);
    showItems();
}

void ReviewPage::showItems()
{
    QModelIndexList chosen;
    for (const QModelIndex &index : tree_->selectionModel()->selectedIndexes()) {
        if (plan_->item(filtered_->mapToSource(index)) != nullptr)
            chosen << index;
    }
    const auto show = [&](ItemView *view, qsizetype number) {
        const PlanItem *item =
            number < chosen.size() ? plan_->item(filtered_->mapToSource(chosen.at(number))) : nullptr;
        view->setItem(item == nullptr ? std::nullopt : std::optional(*item));
    };
    show(first_, 0);
    second_->setVisible(chosen.size() > 1);
    if (chosen.size() > 1)
        show(second_, 1);
}

QString ReviewPage::whyNoPlan() const
{
    if (workspace_.comparison.isRunning())
        return tr("Comparing the project with the hosts…");
    if (!shown_)
        return cannotCompare().isEmpty() ? tr("The project has not been compared with the hosts yet.")
                                         : cannotCompare();
    if (!shown_->isComplete())
        return tr("There is no plan; see “Before you deploy”.");
    return {};
}

void ReviewPage::refreshSummary()
{
    const QString why = whyNoPlan();
    // Protection yields to the blockers and warnings.
    static_cast<QBoxLayout *>(notes_->parentWidget()->layout())->setStretch(1, gate_.items.empty() ? 6 : 1);
    // Without a plan, the blockers get the whole width.
    summaryView_->parentWidget()->setVisible(why.isEmpty() || gate_.items.empty() || workspace_.comparison.isRunning());
    if (!why.isEmpty()) {
        summaryView_->setSummary(why, {});
        return;
    }
    std::vector<SummarySection> sections = sections_;
    QStringList plan;
    if (const auto steps = static_cast<int>(shown_->plan.steps.size()); steps > 0 && !summary_.isBlocked) {
        plan << tr("%n step(s)", nullptr, steps);
        if (const std::optional<Remaining> time = TimeLeft(shown_->plan, history_.times()).at(0))
            plan << tr("about %1").arg(roughDurationText(time->time));
    }
    plan << tr("compared at %1").arg(clockText(shown_->when, QDateTime::currentDateTime()));
    sections.push_back({tr("Plan"), {plan.join(QStringLiteral(", "))}});
    summaryView_->setSummary(summary_.headline, sections);
}

} // namespace howdah::ui
