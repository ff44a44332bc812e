#include "ui/monitor/trouble_line.h"

#include "ui/document/sentence.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>

namespace howdah::ui {

QString troubleText(const Error &error)
{
    QStringList lines{error.what, error.evidence, sentence({}, error.hint)};
    lines.removeAll(QString());
    return lines.join(QLatin1Char('\n'));
}

TroubleLine::TroubleLine(QWidget *parent) : QWidget(parent), text_(textLabel())
{
    auto *mark = new StateIcon;
    mark->setState(State::Warning);
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(mark, 0, Qt::AlignTop);
    row->addWidget(text_, 1);
    hide();
}

void TroubleLine::setText(const QString &text)
{
    text_->setText(text);
    setVisible(!text.isEmpty());
}

QString TroubleLine::text() const
{
    return text_->text();
}

} // namespace howdah::ui
