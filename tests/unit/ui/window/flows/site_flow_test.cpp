#include "ui/window/flows/site_flow.h"

#include "core/project/file/project_file.h"
#include "core/project/required_secrets.h"
#include "core/secrets/chosen_secret_store.h"
#include "core/secrets/memory_secret_store.h"
#include "tests/unit/ui/window/main_window_fixture.h"
#include "ui/document/secrets/vault_card.h"
#include "ui/widgets/inline_question.h"
#include "ui/window/flows/standby_guide.h"

#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>

#include <algorithm>

namespace howdah::test::site_flow_test {
namespace {

using Status = ui::SecretVault::Status;

/// The primary site is open, and has its secrets in an encrypted file.
class SiteFlowTest : public MainWindowFixture {
protected:
    void SetUp() override
    {
        primary_.id = newProject().id;
        Secrets secrets;
        for (const RequiredSecret &required : requiredSecrets(primary_))
            secrets.insert(required.name, Secret("fake " + required.name.toUtf8()));
        ASSERT_TRUE(fileOf(primary_.id, passphrase_)->store(primary_.id, secrets));
        ASSERT_TRUE(saveProject(primary_, folder_.filePath("east.howdah")));
        east_ = open(folder_.filePath("east.howdah"));
        ASSERT_TRUE(reaches(*east_, Status::Refused));
        east_->workspace().vault.unlock(passphrase_);
        ASSERT_TRUE(reaches(*east_, Status::Open));
        east_->workspace().setServed(true);
        Q_EMIT east_->workspace().document.changed();
    }

    static std::unique_ptr<SealedSecretStore> fileOf(const QString &id, const Secret &passphrase)
    {
        auto store = std::make_unique<SealedSecretStore>(ChosenSecretStore::sealedFile(sealedSecretsFolder(), id),
                                                         SealCost::leastForTests());
        store->setPassphrase(passphrase);
        return store;
    }

    std::unique_ptr<ui::MainWindow> open(const QString &path)
    {
        ui::Access access = noAccess();
        access.secrets = std::make_shared<ChosenSecretStore>(
            sealedSecretsFolder(), std::make_shared<MemorySecretStore>(), [] { return false; },
            SealCost::leastForTests());
        auto window = std::make_unique<ui::MainWindow>(access, recent_);
        QObject::connect(window.get(), &ui::MainWindow::siteWanted,
                         [this](const QString &file) { west_ = open(file); });
        window->show();
        window->openProject(path);
        return window;
    }

    static bool reaches(ui::MainWindow &window, Status status)
    {
        return waitUntil([&] { return window.workspace().vault.status() == status; });
    }

    void addStandby()
    {
        action(*east_, "Add standby site")->trigger();
        auto *dialog = east_->findChild<ui::AddSiteDialog *>();
        ASSERT_TRUE(dialog != nullptr && dialog->actionButton()->isEnabled());
        dialog->actionButton()->click();
        ASSERT_TRUE(west_ && reaches(*west_, Status::Open));
    }

    /// Null if the other site's secrets were read without a question.
    QLineEdit *passphraseFieldOfUpdate()
    {
        action(*west_, "Update both sites")->trigger();
        auto *dialog = west_->findChild<ui::UpdateSitesDialog *>();
        vault_ = dialog->findChildren<ui::VaultCard *>().constLast();
        // The two sites cannot be queried, which the dialog reports once it has the secrets.
        const auto showsCard = [dialog] {
            return std::ranges::any_of(dialog->findChildren<ui::InlineQuestion *>(), &QWidget::isVisible);
        };
        EXPECT_TRUE(waitUntil(showsCard));
        return vault_->isVisible() ? vault_->findChild<QLineEdit *>() : nullptr;
    }

    const Secret passphrase_{QByteArray("fake passphrase")};
    Project primary_ = sampleProject();
    std::unique_ptr<ui::MainWindow> east_;
    std::unique_ptr<ui::MainWindow> west_;
    ui::VaultCard *vault_ = nullptr;
};

TEST_F(SiteFlowTest, TheStandbyGetsItsFilesWithoutAQuestionAndThePrimaryIsUnchanged)
{
    ASSERT_NO_FATAL_FAILURE(addStandby());
    const ui::Workspace &west = west_->workspace();
    const QString &id = west.document.project().id;
    EXPECT_EQ(west.missingSecrets(), QStringList());
    const Secrets stored = fileOf(id, passphrase_)->load(id).value();
    EXPECT_TRUE(stored.contains("peer/backup/s3-key"));
    EXPECT_TRUE(stored.value(secret_name::superuser)
                == east_->workspace().vault.secrets().value(secret_name::superuser));
    EXPECT_TRUE(loadProject(folder_.filePath("east.howdah")).value() == primary_);
    EXPECT_TRUE(west_->findChild<ui::StandbyGuide *>()->isVisible());
}

TEST_F(SiteFlowTest, ThePrimaryLeadsBackToAnUnfinishedStandby)
{
    ASSERT_NO_FATAL_FAILURE(addStandby());
    west_.reset();
    east_->findChild<ui::StandbyGuide *>()->findChild<QPushButton *>()->click();
    ASSERT_TRUE(west_ && reaches(*west_, Status::Open));
    EXPECT_EQ(west_->workspace().document.project().peerSite.id, primary_.id);
    EXPECT_TRUE(west_->findChild<ui::StandbyGuide *>()->isVisible());
}

TEST_F(SiteFlowTest, AnAbandonedStandbyCanBeDismissed)
{
    ASSERT_NO_FATAL_FAILURE(addStandby());
    const auto *guide = east_->findChild<ui::StandbyGuide *>();
    EXPECT_FALSE(guide->isHidden());
    guide->findChild<QPushButton *>("dismiss")->click();
    EXPECT_TRUE(guide->isHidden());
    EXPECT_TRUE(QFile::exists(west_->workspace().document.path()));
}

TEST_F(SiteFlowTest, AnUpdateReusesThePassphrase)
{
    ASSERT_NO_FATAL_FAILURE(addStandby());
    east_.reset();
    EXPECT_EQ(passphraseFieldOfUpdate(), nullptr);
}

TEST_F(SiteFlowTest, AnUpdateAsksForAnotherPassphrase)
{
    ASSERT_NO_FATAL_FAILURE(addStandby());
    const Secrets secrets = east_->workspace().vault.secrets();
    east_.reset();
    ASSERT_TRUE(QFile::remove(ChosenSecretStore::sealedFile(sealedSecretsFolder(), primary_.id)));
    ASSERT_TRUE(fileOf(primary_.id, Secret(QByteArray("another passphrase")))->store(primary_.id, secrets));
    QLineEdit *field = passphraseFieldOfUpdate();
    ASSERT_NE(field, nullptr);
    field->setText("another passphrase");
    Q_EMIT field->returnPressed();
    EXPECT_TRUE(waitUntil([&] { return !vault_->isVisible(); }));
}

TEST_F(SiteFlowTest, AStandbyThatHasChangedSinceItsReviewIsNotDeployed)
{
    ASSERT_NO_FATAL_FAILURE(addStandby());
    auto *guide = west_->findChild<ui::StandbyGuide *>();
    const QSignalSpy review(guide, &ui::StandbyGuide::reviewWanted);
    Project reviewed = west_->workspace().document.project();
    reviewed.postgres.port += 1;
    guide->deployAfter(nullptr, reviewed, {});
    EXPECT_EQ(review.size(), 1);
    EXPECT_FALSE(west_->workspace().deployment.isRunning());
}

} // namespace
} // namespace howdah::test::site_flow_test
