#include "ui/widgets/forms/meaning_card.h"

#include "ui/theme/fonts.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QGridLayout>
#include <QLabel>
#include <QVBoxLayout>

namespace howdah::ui {

MeaningCard::MeaningCard(const QString &title, QWidget *parent) : QWidget(parent), card_(new Card(title))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(card_);
}

void MeaningCard::setMeanings(const std::vector<Meaning> &meanings)
{
    if (meanings == meanings_)
        return;
    meanings_ = meanings;
    delete list_;
    list_ = new QWidget;
    auto *grid = new QGridLayout(list_);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(6);
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(1, 1);
    int row = 0;
    for (const Meaning &meaning : meanings_) {
        QLabel *text = textLabel(meaning.text);
        text->setForegroundRole(QPalette::PlaceholderText);
        text->setContentsMargins(0, 0, 0, 8);
        if (meaning.state || meaning.isShown) {
            if (meaning.state)
                grid->addWidget(new StateIcon(*meaning.state), row, 0, Qt::AlignTop);
            QLabel *title = textLabel(meaning.title);
            title->setFont(boldFont());
            grid->addWidget(title, row++, meaning.state ? 1 : 0, 1, -1);
        } else {
            auto *fold = new Fold(meaning.title, text);
            grid->addWidget(fold, row++, 0, 1, -1, Qt::AlignLeft);
            connect(fold, &Fold::toggled, this, [this, title = meaning.title](bool isOpen) {
                opened_ = isOpen ? opened_ + QSet{title} : opened_ - QSet{title};
            });
        }
        grid->addWidget(text, row++, meaning.state ? 1 : 0, 1, -1);
    }
    for (Fold *fold : list_->findChildren<Fold *>())
        fold->setChecked(opened_.contains(fold->text()));
    card_->body()->addWidget(list_);
    list_->setVisible(true);
}

} // namespace howdah::ui
