#include "ui/widgets/forms/finished_entry.h"

#include <QFocusEvent>
#include <QKeyEvent>
#include <QWidget>

#include <utility>

namespace howdah::ui {

namespace {

bool isEnterPress(const QEvent &event)
{
    if (event.type() != QEvent::KeyPress)
        return false;
    const int key = static_cast<const QKeyEvent &>(event).key();
    return key == Qt::Key_Return || key == Qt::Key_Enter;
}

class EntryFilter final : public QObject {
public:
    EntryFilter(QObject *owner, std::function<void()> finished) : QObject(owner), finished_(std::move(finished)) {}

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (leavesField(*event) || isEnterPress(*event))
            finished_();
        return false;
    }

private:
    std::function<void()> finished_;
};

} // namespace

bool leavesField(const QEvent &event)
{
    if (event.type() != QEvent::FocusOut)
        return false;
    const Qt::FocusReason reason = static_cast<const QFocusEvent &>(event).reason();
    return reason != Qt::ActiveWindowFocusReason && reason != Qt::PopupFocusReason;
}

bool isBeingEdited(const QWidget &field)
{
    return field.isVisible() && field.window()->focusWidget() == &field;
}

QObject *onEntryFinished(QWidget &field, QObject &owner, std::function<void()> finished)
{
    auto *filter = new EntryFilter(&owner, std::move(finished));
    field.installEventFilter(filter);
    return filter;
}

} // namespace howdah::ui
