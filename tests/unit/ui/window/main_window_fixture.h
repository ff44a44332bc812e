#pragma once

#include "tests/support/ui/samples.h"
#include "ui/document/files/recent_projects.h"
#include "ui/document/questions/question_stack.h"
#include "ui/window/main_window.h"

#include <gtest/gtest.h>

#include <QMenuBar>
#include <QTemporaryDir>

namespace howdah::test {

/// A visible main window without a project, which cannot reach any host.
class MainWindowFixture : public testing::Test {
protected:
    MainWindowFixture() : recent_(folder_.filePath("settings.ini")), window_(noAccess(), recent_) { window_.show(); }

    QAction *action(const QString &text) { return action(window_, text); }

    static QAction *action(const ui::MainWindow &window, const QString &text)
    {
        for (const QMenu *menu : window.findChildren<QMenu *>()) {
            for (QAction *entry : menu->actions()) {
                if (entry->text().remove('&').startsWith(text))
                    return entry;
            }
        }
        return nullptr;
    }

    [[nodiscard]] QMenu *menu(const QString &title) const
    {
        for (const QAction *menu : window_.menuBar()->actions()) {
            if (menu->text().remove('&') == title)
                return menu->menu();
        }
        return nullptr;
    }

    [[nodiscard]] int visibleQuestions() const
    {
        const auto stacks = window_.findChildren<ui::QuestionStack *>();
        return static_cast<int>(std::count_if(stacks.begin(), stacks.end(),
                                              [](const ui::QuestionStack *stack) { return stack->isVisible(); }));
    }

    QTemporaryDir folder_;
    ui::RecentProjects recent_;
    ui::MainWindow window_;
};

} // namespace howdah::test
