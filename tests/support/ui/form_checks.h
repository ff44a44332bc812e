#pragma once

#include "core/project/file/project_file.h"
#include "core/project/file/project_writer.h"
#include "tests/support/source_path.h"
#include "tests/support/ui/samples.h"
#include "tests/support/ui/scene.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/forms/form_page.h"

#include <gtest/gtest.h>

#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>
#include <QTest>

/// Checks that hold for every page of forms.

namespace howdah::test {

/// What a window of 1366×768 leaves for a page.
inline constexpr QSize laptopPage{1134, 620};

/// By how many pixels the page scrolls at this size.
[[nodiscard]] inline int scrollRange(QWidget &page, QSize size = laptopPage)
{
    page.resize(size);
    page.show();
    settle();
    int range = page.height() - size.height();
    for (const QScrollArea *area : page.findChildren<QScrollArea *>())
        range += area->isVisible() ? area->verticalScrollBar()->maximum() : 0;
    return range;
}

[[nodiscard]] inline ui::Fold *foldTitled(const QWidget &page, const QString &title)
{
    for (ui::Fold *fold : page.findChildren<ui::Fold *>()) {
        if (fold->text() == title)
            return fold;
    }
    return nullptr;
}

inline void openAllFolds(const QWidget &page)
{
    for (ui::Fold *fold : page.findChildren<ui::Fold *>())
        fold->setChecked(true);
}

/// The value of a key in the project file, flattened to text.
[[nodiscard]] inline QString valueInFile(const Project &project, const QString &key)
{
    const YamlValue document = projectDocument(project);
    const YamlValue *value = &document;
    for (const QString &part : key.split('.'))
        value = value == nullptr ? nullptr : value->find(part);
    if (value == nullptr)
        return "absent";
    QStringList parts{value->text};
    for (const YamlValue &item : value->items)
        parts << item.text;
    for (const YamlEntry &entry : value->entries)
        parts << entry.key << entry.value.text;
    return parts.join('|');
}

/// Goes to the field of each key, changes it with the keyboard, and expects that key to change in the project file.
inline void expectEditable(ui::FormPage &page, ui::ProjectDocument &document, const QStringList &keys)
{
    for (const QString &key : keys) {
        SCOPED_TRACE(key.toStdString());
        const Project before = document.project();
        ASSERT_TRUE(page.reveal(key));
        QWidget *editor = page.focusWidget();
        ASSERT_TRUE(editor != nullptr && editor->isVisible() && editor->isEnabled());
        if (const auto *choice = qobject_cast<QComboBox *>(editor))
            QTest::keyClick(editor, choice->currentIndex() == 0 ? Qt::Key_Down : Qt::Key_Home);
        else if (qobject_cast<QSpinBox *>(editor) != nullptr)
            QTest::keyClick(editor, Qt::Key_Up);
        else
            QTest::keyClick(editor, qobject_cast<QCheckBox *>(editor) != nullptr ? Qt::Key_Space : Qt::Key_X);
        EXPECT_NE(valueInFile(document.project(), key), valueInFile(before, key));
        document.undoStack()->undo();
        EXPECT_TRUE(document.project() == before);
    }
}

/// Shows each project of an earlier release, opens every fold and moves the focus through every field.
template <typename FormsPage> void expectShowingChangesNothing()
{
    const QFileInfoList files = QDir(sourcePath("/tests/cases/promises/projects")).entryInfoList({"*.howdah"});
    ASSERT_FALSE(files.isEmpty());
    const auto workspace = workspaceFor(sampleProject());
    FormsPage page(*workspace);
    page.show();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page));
    for (const QFileInfo &file : files) {
        SCOPED_TRACE(file.fileName().toStdString());
        const Result<Project> project = loadProject(file.filePath());
        ASSERT_TRUE(project);
        workspace->document.reset(*project, {});
        answerAll(*workspace);
        openAllFolds(page);
        for (int presses = 0; presses < 100; ++presses)
            QTest::keyClick(page.focusWidget() != nullptr ? page.focusWidget() : &page, Qt::Key_Tab);
        settle();
        EXPECT_TRUE(workspace->document.project() == *project);
        EXPECT_EQ(workspace->document.undoStack()->count(), 0);
    }
}

} // namespace howdah::test
