#include "ui/window/notice_area.h"

#include "ui/document/project_document.h"
#include "ui/document/sentence.h"
#include "ui/widgets/inline_question.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

NoticeArea::NoticeArea(const ProjectDocument &document, QWidget *parent)
    : QWidget(parent), document_(document), layout_(new QVBoxLayout(this))
{
    layout_->setContentsMargins(0, 0, 0, 0);
    layout_->setSpacing(0);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
}

void NoticeArea::addCard(QWidget *card)
{
    layout_->addWidget(card);
}

void NoticeArea::addPassing(QWidget *card)
{
    passing_ << card;
    addCard(card);
}

QWidget *NoticeArea::showError(const Error &error)
{
    auto *card = new InlineQuestion(Tone::Problem);
    showErrorIn(*card, document_.project(), error);
    connect(card->addButton(tr("Close")), &QPushButton::clicked, card, &QObject::deleteLater);
    addPassing(card);
    return card;
}

void NoticeArea::clear()
{
    for (const QPointer<QWidget> &card : std::as_const(passing_))
        delete card;
    passing_.clear();
}

} // namespace howdah::ui
