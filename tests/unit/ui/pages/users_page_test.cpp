#include "ui/pages/databases/users_page.h"

#include "core/project/access/users.h"
#include "tests/support/ui/form_checks.h"
#include "tests/support/ui/scene_checks.h"
#include "tests/unit/ui/pages/scenes.h"
#include "ui/document/connection_dialog.h"
#include "ui/document/database_model.h"
#include "ui/pages/databases/access_check.h"
#include "ui/pages/databases/user_dialog.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTreeWidget>

namespace howdah::test {
namespace {

class UsersPages : public testing::Test {
protected:
    UsersPages() { page_.show(); }

    [[nodiscard]] static QPushButton *buttonOf(const QWidget &parent, const QString &text)
    {
        for (QPushButton *button : parent.findChildren<QPushButton *>()) {
            if (button->text().remove('&') == text)
                return button;
        }
        return nullptr;
    }
    void select(int row)
    {
        page_.findChild<QTreeWidget *>()->setCurrentItem(page_.findChild<QTreeWidget *>()->topLevelItem(row));
    }
    void select(const QString &user)
    {
        auto *table = page_.findChild<QTreeWidget *>();
        table->setCurrentItem(table->findItems(user, Qt::MatchExactly).value(0));
    }
    void showCluster(const Project &deployed)
    {
        page_.findChild<ui::LiveAccess *>()->setReading(sampleAccess(deployed));
    }
    [[nodiscard]] const Project &project() const { return workspace_->document.project(); }

    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(projectWithUsers());
    ui::UsersPage page_{*workspace_};
};

TEST(UsersScenes, FitAtBothSizesInBothThemes)
{
    EXPECT_EQ(checkScenes(pagesScenes()).join('\n').toStdString(), "");
}

TEST(UsersScenes, ShowingThePageChangesNothing)
{
    expectShowingChangesNothing<ui::UsersPage>();
}

TEST_F(UsersPages, ItsSettingsCanBeEdited)
{
    expectEditable(page_, workspace_->document,
                   {"postgres.private_databases", "postgres.hba", "postgres.ldap.servers", "postgres.ldap.port",
                    "postgres.ldap.encryption", "postgres.ldap.ca_file", "postgres.ldap.base_dn",
                    "postgres.ldap.bind_dn", "postgres.ldap.filter"});
}

TEST_F(UsersPages, ANewUserIsAReaderWithAConnectionStringToTheReplicas)
{
    buttonOf(page_, "Add user…")->click();
    auto *dialog = page_.findChild<ui::UserDialog *>();
    for (const char *name : {"", "two words", "web", "audit"}) {
        dialog->findChild<QLineEdit *>()->setText(name);
        EXPECT_EQ(buttonOf(*dialog, "Add")->isEnabled(), name == std::string("audit")) << name;
    }
    buttonOf(*dialog, "Add")->click();
    EXPECT_TRUE(project().postgres.users.back() == (DatabaseUser{"audit", {{"app", "read-only"}}}));
    buttonOf(page_, "Connect…")->click();
    const QUrl uri(page_.findChild<ui::ConnectionDialog *>()->text());
    EXPECT_EQ(uri.userName(), "audit");
    EXPECT_EQ(uri.port(), 6433);
}

TEST_F(UsersPages, OpeningAUserKeepsAllOfItsSettings)
{
    for (std::size_t index = 0; index < project().postgres.users.size(); ++index)
        EXPECT_TRUE(ui::UserDialog(project(), index).user() == project().postgres.users[index]) << index;
}

TEST_F(UsersPages, ARotationCannotBeFinishedBeforeItsStartIsDeployed)
{
    const QSignalSpy review(&page_, &ui::UsersPage::applyRequested);
    select("bi");
    QPushButton *rotate = buttonOf(page_, "Rotate password…");
    EXPECT_FALSE(rotate->isEnabled()) << "the cluster has not been read";
    showCluster(project());
    rotate->click();
    buttonOf(*page_.findChild<QMessageBox *>(), "Enable…")->click();
    EXPECT_EQ(enabledLogins(project().postgres.users[1]), (QStringList{"bi", "bi_alt"}));
    EXPECT_TRUE(workspace_->vault.has("user/bi_alt"));
    EXPECT_EQ(review.count(), 1);
    EXPECT_FALSE(rotate->isEnabled());
    showCluster(project());
    EXPECT_TRUE(rotate->isEnabled());
}

TEST_F(UsersPages, AnOwnerIsRotatedLikeAUser)
{
    showCluster(project());
    select("app");
    EXPECT_FALSE(buttonOf(page_, "Remove access")->isEnabled());
    buttonOf(page_, "Rotate password…")->click();
    buttonOf(*page_.findChild<QMessageBox *>(), "Enable…")->click();
    EXPECT_EQ(enabledLogins(project().postgres.users.back()), (QStringList{"app", "app_alt"}));
    EXPECT_FALSE(workspace_->document.hasProblems());
}

TEST_F(UsersPages, AMigratedDatabaseIsAddedWithoutANewPassword)
{
    showCluster(project());
    auto *table = page_.findChild<QTableView *>();
    ASSERT_EQ(table->model()->rowCount(), 3);
    table->setCurrentIndex(table->model()->index(2, 0));
    page_.findChild<QPushButton *>("adoptDatabase")->click();
    EXPECT_EQ(table->model()->rowCount(), 3);
    EXPECT_TRUE(project().postgres.databases.back() == (Database{"crm", "sales", {}}));
    EXPECT_TRUE(workspace_->vault.has("unknown/database-owner/sales"));
}

TEST_F(UsersPages, EveryOtherRoleIsListedAndAnOrdinaryLoginCanBeAdded)
{
    showCluster(project());
    const int first = static_cast<int>(usersAndOwners(project()).size());
    ASSERT_EQ(page_.findChild<QTreeWidget *>()->topLevelItemCount(), first + 3);
    auto *adopt = page_.findChild<QPushButton *>("adoptLogin");
    for (const int ownerOrSuperuser : {first, first + 2}) {
        select(ownerOrSuperuser);
        EXPECT_FALSE(adopt->isEnabled());
    }
    select(first + 1);
    adopt->click();
    EXPECT_TRUE(project().postgres.users.back() == (DatabaseUser{.name = "zabbix", .adopt = true}));
}

TEST_F(UsersPages, ADatabaseOfTheClusterKeepsItsNameAndOwner)
{
    showCluster(project());
    auto *model = page_.findChild<ui::DatabaseModel *>();
    const auto isEditable = [&](int row, int column) {
        return model->index(row, column).flags().testFlag(Qt::ItemIsEditable);
    };
    EXPECT_FALSE(isEditable(0, ui::DatabaseModel::Name) || isEditable(0, ui::DatabaseModel::Owner));
    EXPECT_TRUE(isEditable(0, ui::DatabaseModel::Extensions));
    EXPECT_TRUE(isEditable(model->add(), ui::DatabaseModel::Name));
}

TEST_F(UsersPages, ANetworkOutsideTheClientNetworksIsAddedInPlace)
{
    buttonOf(page_, "Add user…")->click();
    auto *dialog = page_.findChild<ui::UserDialog *>();
    dialog->findChildren<QLineEdit *>().at(0)->setText("audit");
    dialog->findChildren<QLineEdit *>().at(1)->setText("10.2.7.0/24, 10.9.0.7");
    EXPECT_FALSE(buttonOf(*dialog, "Add")->isEnabled());
    dialog->findChild<QCheckBox *>("addNetworks")->setChecked(true);
    buttonOf(*dialog, "Add")->click();
    EXPECT_EQ(project().postgres.clientNetworks, (QStringList{"10.2.0.0/16", "10.9.0.7/32"}));
    EXPECT_FALSE(workspace_->document.hasProblems());
}

TEST_F(UsersPages, FinishingShowsWhoStillUsesTheOldLogin)
{
    showCluster(project());
    select("web");
    buttonOf(page_, "Finish rotation…")->click();
    const auto *question = page_.findChild<QMessageBox *>();
    QPushButton *finish = buttonOf(*question, "Disable…");
    EXPECT_FALSE(finish->isEnabled()) << "the sessions are read again";
    showCluster(project());
    EXPECT_TRUE(question->informativeText().contains("10.2.0.31"));
    finish->click();
    EXPECT_EQ(enabledLogins(project().postgres.users[0]), QStringList{"web_alt"});
}

TEST_F(UsersPages, TheAnswersComeFromTheClusterOnceItIsRead)
{
    auto *card = page_.findChild<ui::AccessCheck *>();
    card->show(); // as its fold does
    card->findChild<QLineEdit *>()->setText("10.2.0.31");
    EXPECT_EQ(card->answers().at(0).verdict, PortAnswer::Verdict::Yes);
    Project deployed = project();
    deployed.postgres.clientNetworks = {"10.3.0.0/16"};
    showCluster(deployed);
    EXPECT_EQ(card->answers().at(0).verdict, PortAnswer::Verdict::No);
}

TEST_F(UsersPages, AccessFollowsARenamedOrRemovedDatabase)
{
    auto *model = page_.findChild<ui::DatabaseModel *>();
    model->setData(model->index(0, ui::DatabaseModel::Name), "shop", Qt::EditRole);
    model->remove(1);
    EXPECT_EQ(project().postgres.users[1].access.keys(), QStringList{"shop"});
}

} // namespace
} // namespace howdah::test
