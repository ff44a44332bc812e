#include "tests/support/ui/shared_keys.h"

#include <QAbstractButton>
#include <QAction>
#include <QCoreApplication>
#include <QGroupBox>
#include <QKeySequence>
#include <QLabel>
#include <QMap>
#include <QMenu>
#include <QMenuBar>
#include <QTabBar>

namespace howdah::test {

namespace {

/// Who wants which key.
class Keys {
public:
    void addMnemonic(const QString &text) { add(QKeySequence::mnemonic(text), text); }
    void add(const QKeySequence &key, const QString &text)
    {
        if (!key.isEmpty())
            wanted_[key.toString()] << QString(text).remove(QLatin1Char('&'));
    }
    [[nodiscard]] QStringList shared() const
    {
        QStringList found;
        for (auto it = wanted_.cbegin(); it != wanted_.cend(); ++it) {
            if (it->size() > 1)
                found << it.key() + QStringLiteral(": ") + it->join(QStringLiteral(", "));
        }
        return found;
    }

private:
    QMap<QString, QStringList> wanted_;
};

void addMnemonics(const QWidget &window, Keys &keys)
{
    for (const auto *bar : window.findChildren<QMenuBar *>()) {
        for (const QAction *menu : bar->actions())
            keys.addMnemonic(menu->text());
    }
    const auto isWanted = [&](const QWidget *widget) {
        return widget->window() == &window && widget->isVisibleTo(&window) && widget->isEnabled();
    };
    for (const auto *button : window.findChildren<QAbstractButton *>()) {
        if (isWanted(button))
            keys.addMnemonic(button->text());
    }
    for (const auto *label : window.findChildren<QLabel *>()) {
        if (label->buddy() != nullptr && isWanted(label) && label->buddy()->isEnabled())
            keys.addMnemonic(label->text());
    }
    for (const auto *group : window.findChildren<QGroupBox *>()) {
        if (isWanted(group))
            keys.addMnemonic(group->title());
    }
    for (const auto *tabs : window.findChildren<QTabBar *>()) {
        for (int tab = 0; isWanted(tabs) && tab < tabs->count(); ++tab)
            keys.addMnemonic(tabs->tabText(tab));
    }
}

/// A label hands the keyboard only to a field that takes it itself, whatever its focus proxy would do.
QStringList keysToNowhere(const QWidget &window)
{
    QStringList found;
    for (const auto *label : window.findChildren<QLabel *>()) {
        const QKeySequence key = QKeySequence::mnemonic(label->text());
        if (!key.isEmpty() && label->buddy() != nullptr && label->buddy()->focusPolicy() == Qt::NoFocus)
            found << QStringLiteral("%1: %2 leads nowhere").arg(key.toString(), label->text());
    }
    return found;
}

} // namespace

QStringList menuTitles()
{
    QStringList titles;
    for (const char *title : {"&File", "&Edit", "&Cluster", "&Member", "&Backups", "Sites", "Maintenance", "&Help"})
        titles << QCoreApplication::translate("howdah::ui::MainMenu", title);
    return titles;
}

QStringList footerTexts()
{
    return {QCoreApplication::translate("howdah::ui::SetupView", "Bac&k"),
            QCoreApplication::translate("howdah::ui::SetupView", "&Next: %1")};
}

QStringList sharedKeys(const QWidget &window, const QStringList &around)
{
    Keys mnemonics;
    for (const QString &text : around)
        mnemonics.addMnemonic(text);
    addMnemonics(window, mnemonics);
    QStringList found = mnemonics.shared() + keysToNowhere(window);
    Keys shortcuts;
    for (const auto *action : window.findChildren<QAction *>()) {
        for (const QKeySequence &key : action->shortcuts())
            shortcuts.add(key, action->text());
    }
    found += shortcuts.shared();
    for (const auto *menu : window.findChildren<QMenu *>()) {
        Keys entries;
        for (const QAction *entry : menu->actions()) {
            if (!entry->isSeparator() && entry->isVisible())
                entries.addMnemonic(entry->text());
        }
        for (const QString &shared : entries.shared())
            found << QStringLiteral("%1: %2").arg(menu->title(), shared);
    }
    return found;
}

} // namespace howdah::test
