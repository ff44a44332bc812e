#include "ui/wizard/review/new_defaults_card.h"

#include "core/plan/recipes/former_values.h"
#include "ui/widgets/inline_question.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

NewDefaultsCard::NewDefaultsCard(Workspace &workspace, QWidget *parent) : QWidget(parent)
{
    auto *card = new InlineQuestion(Tone::Accent);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(card);
    card->setHeadline(tr("This deployment applies new defaults to the cluster"));
    card->setDetail(tr("The plan describes each of them, and you confirm them once."));
    connect(card->addButton(tr("Keep former values")), &QPushButton::clicked, this, [this, &workspace] {
        const std::vector<FormerValue> values = formerValues(compared_->project, compared_->facts);
        workspace.document.edit(tr("Keep former values"), {}, [&](Project &project) {
            for (const FormerValue &former : values)
                former.keep(project);
        });
        Q_EMIT compareRequested();
    });
    hide();
}

void NewDefaultsCard::setComparison(const std::shared_ptr<const ComparedPlan> &compared)
{
    compared_ = compared;
    setVisible(compared && std::ranges::any_of(compared->plan.losses(), &Loss::isFormerDefault));
}

} // namespace howdah::ui
