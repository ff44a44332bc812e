#include "ui/window/locator.h"

#include "ui/theme/icons.h"

#include <QAbstractItemView>
#include <QCompleter>
#include <QKeyEvent>
#include <QStringListModel>
#include <QToolTip>

#include <algorithm>

namespace howdah::ui {

namespace {

QString shownAs(const Target &target)
{
    return target.detail.isEmpty() ? target.text : QStringLiteral("%1   %2").arg(target.text, target.detail);
}

/// Shows its whole model, which Locator::search() has filtered.
class UnfilteredCompleter final : public QCompleter {
public:
    using QCompleter::QCompleter;
    [[nodiscard]] QStringList splitPath(const QString & /*path*/) const override { return {QString()}; }

protected:
    /// The popup is wider than the field, which is near the right edge of the window.
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const bool isPlaced = event->type() == QEvent::Show || event->type() == QEvent::Move;
        if (isPlaced && watched == popup() && widget() != nullptr)
            popup()->move(widget()->mapToGlobal(QPoint(widget()->width(), 0)).x() - popup()->width(), popup()->y());
        return QCompleter::eventFilter(watched, event);
    }
};

} // namespace

Locator::Locator(std::function<std::vector<Target>()> targets, QWidget *parent)
    : QLineEdit(parent), targets_(std::move(targets))
{
    setPlaceholderText(tr("Go to… (%1)").arg(QKeySequence(Qt::CTRL | Qt::Key_K).toString(QKeySequence::NativeText)));
    setAccessibleName(tr("Go to or run"));
    addAction(icon(QStringLiteral("edit-find")), QLineEdit::LeadingPosition);
    setMinimumWidth(170);
    setMaximumWidth(260);
    auto *completer = new UnfilteredCompleter(this);
    completer->setModel(new QStringListModel(completer));
    completer->setMaxVisibleItems(14);
    completer->popup()->setMinimumWidth(400);
    setCompleter(completer);
    connect(this, &QLineEdit::textEdited, this, [this](const QString &text) {
        search(text);
        if (!text.isEmpty() && this->completer()->completionCount() == 0)
            QToolTip::showText(mapToGlobal(rect().bottomLeft()), tr("No matches."), this);
        else
            QToolTip::hideText();
    });
    connect(completer, qOverload<const QString &>(&QCompleter::activated), this, &Locator::run, Qt::QueuedConnection);
}

void Locator::search(const QString &query)
{
    const QStringList words = query.split(u' ', Qt::SkipEmptyParts);
    QStringList named;
    QStringList others;
    QStringList pages;
    for (const Target &target : current_) {
        const QString known = shownAs(target) + u' ' + target.keywords;
        if (!std::ranges::all_of(words, [&](const QString &word) { return known.contains(word, Qt::CaseInsensitive); }))
            continue;
        const bool isNamed = query.size() > 2 && target.text.startsWith(query, Qt::CaseInsensitive);
        (target.isManual ? pages : isNamed ? named : others) << shownAs(target);
    }
    named += others + pages;
    named.removeDuplicates(); // several fields of the file are one table
    qobject_cast<QStringListModel *>(completer()->model())->setStringList(named);
}

void Locator::focusInEvent(QFocusEvent *event)
{
    current_ = targets_();
    search(text());
    QLineEdit::focusInEvent(event);
    // What there is to find is seen before anything is typed.
    if (event->reason() != Qt::PopupFocusReason && text().isEmpty())
        QMetaObject::invokeMethod(
            this,
            [this] {
                if (!hasFocus() || !text().isEmpty())
                    return;
                completer()->setCompletionPrefix({});
                completer()->complete();
            },
            Qt::QueuedConnection);
}

void Locator::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        // Enter takes the first match without a walk through the list, or the one that was walked to: the list hands its keys on to here.
        const QModelIndex chosen = completer()->popup()->currentIndex();
        if (completer()->popup()->isVisible() && chosen.isValid())
            run(chosen.data().toString());
        else if (completer()->completionCount() > 0 && !text().isEmpty())
            run(completer()->currentCompletion());
        return;
    }
    if (event->key() == Qt::Key_Escape) {
        clear();
        clearFocus();
        return;
    }
    QLineEdit::keyPressEvent(event);
}

void Locator::run(const QString &shown)
{
    const auto found =
        std::find_if(current_.begin(), current_.end(), [&](const Target &target) { return shownAs(target) == shown; });
    if (found == current_.end())
        return;
    const std::function<void()> go = found->go;
    completer()->popup()->hide();
    clear();
    clearFocus();
    go();
}

} // namespace howdah::ui
