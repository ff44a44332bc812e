#include "core/workflow/removal/remove_host_workflow.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/plan/member_list.h"
#include "tests/unit/ui/monitor/maintenance/dialog_fixture.h"
#include "tests/unit/ui/wizard_review/compared.h"
#include "ui/monitor/maintenance/decommission_dialog.h"
#include "ui/monitor/maintenance/remove_host_dialog.h"

#include <gmock/gmock.h>

#include <QComboBox>
#include <QLineEdit>

namespace howdah::test::removal_dialogs_test {
namespace {

using testing::HasSubstr;

class RemovalDialogs : public testing::Test {
protected:
    RemovalDialogs() { listMembers(cluster_.facts, {"pg1", "pg2", "pg3"}); }
    static QComboBox *comboOf(const QWidget &dialog, const QString &name)
    {
        for (QComboBox *box : dialog.findChildren<QComboBox *>()) {
            if (box->accessibleName() == name)
                return box;
        }
        return nullptr;
    }
    static RemovalOrder orderOf(const ui::RemoveHostDialog &dialog)
    {
        return std::dynamic_pointer_cast<RemoveHostWorkflow>(dialog.makeWorkflow())->order();
    }

    Simulation cluster_ = deployedWithCertificates();
    const std::shared_ptr<ui::Workspace> workspace_ = workspaceFor(cluster_.project);
};

TEST_F(RemovalDialogs, AChoiceForTheEtcdRoleDiscardsThePlan)
{
    ui::RemoveHostDialog dialog(*workspace_);
    EXPECT_EQ(orderOf(dialog).host, "pg3");
    EXPECT_TRUE(orderOf(dialog).keepsEtcd);
    dialog.setPlan(previewOf(dialog, cluster_));
    EXPECT_TRUE(buttonOf(dialog, "Remove host")->isEnabled()) << wordsOf(dialog);
    comboOf(dialog, "etcd role")->setCurrentIndex(1);
    EXPECT_EQ(orderOf(dialog).etcdTo, "lb1");
    EXPECT_FALSE(buttonOf(dialog, "Remove host")->isEnabled());
    comboOf(dialog, "Host")->setCurrentIndex(3);
    EXPECT_FALSE(comboOf(dialog, "etcd role")->isVisibleTo(&dialog));
    EXPECT_EQ(orderOf(dialog).etcdTo, "");
}

TEST_F(RemovalDialogs, TheLeaderOffersASwitchover)
{
    ui::RemoveHostDialog dialog(*workspace_, {"pg1"});
    EXPECT_EQ(buttonOf(dialog, "Switchover"), nullptr);
    dialog.setPlan(previewOf(dialog, cluster_));
    EXPECT_FALSE(buttonOf(dialog, "Remove host")->isEnabled());
    EXPECT_TRUE(buttonOf(dialog, "Switchover")->isVisibleTo(&dialog));
}

TEST_F(RemovalDialogs, AnUnreachableHostMustBeDeclaredLost)
{
    cluster_.facts.remove("lb1");
    ui::RemoveHostDialog dialog(*workspace_, {"lb1"});
    dialog.setPlan(previewOf(dialog, cluster_));
    EXPECT_THAT(wordsOf(dialog), HasSubstr("it is unreachable"));
    ASSERT_TRUE(buttonOf(dialog, "The host is lost")->isVisibleTo(&dialog));
    buttonOf(dialog, "The host is lost")->click();
    dialog.setPlan(previewOf(dialog, cluster_));
    EXPECT_TRUE(buttonOf(dialog, "Remove host")->isEnabled()) << wordsOf(dialog);
}

TEST_F(RemovalDialogs, DecommissioningNeedsAPlanAndTheTypedName)
{
    ui::DecommissionDialog dialog(*workspace_);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    bool isCovered = false;
    QObject::connect(&dialog, &ui::DeploymentDialog::agreed, &dialog, [&](const auto &plan, const Consent &consent) {
        isCovered = !plan->plan.losses().empty() && consent.covers(plan->plan.losses());
    });
    auto *name = dialog.findChild<QLineEdit *>("confirm");
    name->setText("prod");
    EXPECT_FALSE(buttonOf(dialog, "Decommission")->isEnabled());
    dialog.setPlan(previewOf(dialog, cluster_));
    name->setText("staging");
    EXPECT_FALSE(buttonOf(dialog, "Decommission")->isEnabled());
    name->setText("prod");
    buttonOf(dialog, "Decommission")->click();
    EXPECT_TRUE(isCovered);
}

} // namespace
} // namespace howdah::test::removal_dialogs_test
