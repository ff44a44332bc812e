#include "ui/widgets/forms/fold.h"

namespace howdah::ui {

Fold::Fold(const QString &title, QWidget *content) : content_(content)
{
    setText(title);
    setCheckable(true);
    setAutoRaise(true);
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setArrowType(Qt::RightArrow);
    connect(this, &QToolButton::toggled, this,
            [this](bool open) { setArrowType(open ? Qt::DownArrow : Qt::RightArrow); });
    if (content_ != nullptr) {
        content_->hide();
        connect(this, &QToolButton::toggled, content_, &QWidget::setVisible);
    }
}

} // namespace howdah::ui
