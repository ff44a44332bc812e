#pragma once

#include <QObject>
#include <QPointer>

#include <functional>

class QMenu;

namespace howdah::ui {

class HelpWindow;

/// The dynamic property "helpTopic" ("alerts.md#no-leader") of the widget, or of its nearest parent that has one; empty if none has.
[[nodiscard]] QString helpTopicOf(const QWidget *widget);

/// F1 in a main window and in all of its dialogs: opens the manual at the topic of the focused widget.
class ContextHelp final : public QObject {
    Q_OBJECT

public:
    /// `fallback` names the topic if no widget does.
    ContextHelp(QWidget *window, std::function<QString()> fallback);
    ~ContextHelp() override;

    void open(const QString &topic);
    void fillMenu(QMenu &menu); ///< Manual and About

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void openFor(const QWidget *widget);

    QWidget *window_;
    std::function<QString()> fallback_;
    QPointer<HelpWindow> help_;
};

} // namespace howdah::ui
