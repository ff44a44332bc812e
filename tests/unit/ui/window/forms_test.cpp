#include "tests/support/source_path.h"
#include "tests/support/ui/samples.h"
#include "ui/document/files/recent_projects.h"
#include "ui/start/summary_view.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/forms/form.h"
#include "ui/window/main_window.h"

#include <gtest/gtest.h>

#include <QAccessible>
#include <QAction>
#include <QCheckBox>
#include <QFile>
#include <QLabel>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <algorithm>

namespace howdah::test::forms_test {
namespace {

/// What holds for the forms of every page.
class Forms : public testing::Test {
protected:
    Forms() { window_.begin(sampleProject()); }

    QTemporaryDir folder_;
    ui::RecentProjects recent_{folder_.filePath("settings.ini")};
    ui::MainWindow window_{noAccess(), recent_};
    ui::ProjectDocument &document_ = window_.workspace().document;
};

TEST_F(Forms, WhatAScreenReaderTicksIsInTheProject)
{
    int ticked = 0;
    for (const ui::Form *form : window_.findChildren<ui::Form *>()) {
        for (QCheckBox *box : form->findChildren<QCheckBox *>()) {
            if (!box->isEnabled())
                continue;
            QAccessible::queryAccessibleInterface(box)->actionInterface()->doAction(
                QAccessibleActionInterface::toggleAction());
            EXPECT_EQ(document_.undoStack()->index(), 1) << box->text().toStdString();
            document_.undoStack()->undo();
            EXPECT_FALSE(document_.isModified()) << box->text().toStdString();
            ++ticked;
        }
    }
    EXPECT_GT(ticked, 10);
}

TEST_F(Forms, ANoteOfAnImportNamesAFieldAsTheWindowDoes)
{
    ui::SummaryView summary({}, {});
    summary.setContent(sampleProject(), {"On EC2, set cluster_address to each host's private address."});
    const auto labels = summary.findChildren<QLabel *>();
    EXPECT_TRUE(std::any_of(labels.begin(), labels.end(),
                            [](const QLabel *label) { return label->text().contains("Cluster address"); }));
}

TEST_F(Forms, AHintNamesAFieldAsTheWindowDoes)
{
    // Files, whole sections, and keys that only the project file has.
    const QStringList asTheyAre{"backup.info",        "hosts.cfg",          "patroni.yml",
                                "patroni.service",    "backup.s3",          "packages.repository",
                                "patroni.watchdog",   "postgres.users",     "postgres.ldap",
                                "postgres.listen",    "postgres.slots",     "postgres.parameters",
                                "backup.retain_full", "security.ca_file",   "security.ca_key_file",
                                "etcd.own_service",   "backup.source",      "backup.source.target_type",
                                "backup.second",      "backup.server_port", "postgres.parameters.work_mem"};
    QFile texts(sourcePath("/resources/i18n/howdah_de.ts"));
    ASSERT_TRUE(texts.open(QIODevice::ReadOnly));
    const QRegularExpression key(
        R"(\b(?<![/.])(?:(?:hosts(?:\[\])?|ssh|os|disks|postgres|patroni|etcd|haproxy|backup|security|packages))"
        R"((?:\.[a-z][a-z0-9_]*)+|backup/[a-z0-9-]+|cluster_address))");
    QStringList keys;
    for (auto found = key.globalMatch(QString::fromUtf8(texts.readAll())); found.hasNext();)
        keys << found.next().captured();
    keys.removeDuplicates();
    EXPECT_GT(keys.size(), 30);
    for (const QString &name : keys)
        EXPECT_EQ(ui::withFieldLabels(name) == name, asTheyAre.contains(name)) << name.toStdString();
}

TEST_F(Forms, UndoSaysWhatItTookBack)
{
    document_.edit("Name the cluster", {}, [](Project &project) { project.cluster = "other"; });
    for (QAction *action : window_.findChildren<QAction *>()) {
        if (action->shortcut() == QKeySequence::Undo)
            action->trigger();
    }
    const auto labels = window_.findChildren<QLabel *>();
    EXPECT_TRUE(std::any_of(labels.begin(), labels.end(),
                            [](const QLabel *label) { return label->text() == "Undone: Name the cluster"; }));
}

} // namespace
} // namespace howdah::test::forms_test
