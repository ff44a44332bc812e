#include "ui/wizard/backups/clone/clone_dialog.h"

#include "core/secrets/sealed_secret_store.h"
#include "tests/support/ui/form_checks.h"
#include "ui/wizard/backups/backups_page.h"

#include <gtest/gtest.h>

#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QTemporaryDir>

namespace howdah::test::clone_dialog_test {
namespace {

class CloneDialog : public testing::Test {
protected:
    void SetUp() override
    {
        source_.cluster = "origin";
        source_.backup.type = RepositoryType::Posix;
        source_.postgres.logicalSlots = {{"debezium", "app"}};
        ASSERT_TRUE(saveProject(source_, folder_.filePath("origin.howdah")));
        page_.show();
        ui::Fold *fold = foldTitled(page_, "Start with the data of another cluster");
        ASSERT_TRUE(fold != nullptr && fold->isVisible() && !fold->isChecked());
        fold->click();
        button("Choose the source…")->click();
        dialog_ = page_.findChild<ui::CloneDialog *>();
        ASSERT_TRUE(dialog_);
        type("source", folder_.filePath("origin.howdah"));
    }

    [[nodiscard]] QPushButton *button(const QString &text) const
    {
        const QList<QPushButton *> buttons = page_.findChildren<QPushButton *>();
        return *std::ranges::find(buttons, text, &QPushButton::text);
    }
    void type(const char *field, const QString &text) const { dialog_->findChild<QLineEdit *>(field)->setText(text); }
    [[nodiscard]] QString error() const { return dialog_->findChild<QLabel *>("error")->text(); }
    [[nodiscard]] const CloneSource &chosen() const { return workspace_->document.project().backup.source; }

    QTemporaryDir folder_;
    Project source_ = newProject();
    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(newProject());
    ui::BackupsPage page_{*workspace_};
    QPointer<ui::CloneDialog> dialog_;
};

TEST_F(CloneDialog, AsksForThePassphraseThenSetsTheSourceAndCopiesItsSecrets)
{
    SealedSecretStore store(folder_.filePath("origin.sealed"));
    store.setPassphrase(Secret(QByteArray("fake-passphrase")));
    ASSERT_TRUE(store.store(source_.id, {{"backup/cipher-pass", Secret(QByteArray("fake-cipher"))}}));
    type("secrets", store.name());
    dialog_->findChild<QComboBox *>("kind")->setCurrentText("LSN");
    type("value", "0/3000060");
    dialog_->accept();
    ASSERT_TRUE(waitUntil([&] { return dialog_->findChild<QLineEdit *>("passphrase")->isVisible(); }));
    EXPECT_TRUE(chosen() == CloneSource());

    type("passphrase", "fake-passphrase");
    dialog_->accept();
    ASSERT_TRUE(waitUntil([&] { return chosen().cluster == "origin"; }));
    EXPECT_TRUE((chosen().target == RecoveryTarget{TargetKind::Lsn, "0/3000060"}));
    EXPECT_EQ(workspace_->vault.secrets().value("source/cipher-pass").reveal(), "fake-cipher");

    button("Remove the source")->click();
    EXPECT_TRUE(chosen() == CloneSource());
}

TEST_F(CloneDialog, NamesTheDeclaredSlotsOfASourceThatDoesNotAnswer)
{
    EXPECT_TRUE(waitUntil([&] { return dialog_->findChild<QLabel *>("effects")->text().contains("debezium"); }));
}

TEST_F(CloneDialog, ShowsARefusalAndChangesNothing)
{
    dialog_->findChild<QComboBox *>("kind")->setCurrentText("LSN");
    dialog_->accept();
    EXPECT_TRUE(error().contains("Invalid LSN")) << error().toStdString();
    workspace_->setServed(true);
    dialog_->accept();
    EXPECT_TRUE(error().contains("already deployed")) << error().toStdString();
    EXPECT_EQ(workspace_->document.undoStack()->count(), 0);
}

} // namespace
} // namespace howdah::test::clone_dialog_test
