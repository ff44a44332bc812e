#include "core/workflow/removal/remove_host_workflow.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/plan/member_list.h"
#include "tests/unit/ui/wizard_review/compared.h"
#include "tests/unit/ui/wizard_review/dialogs/dialog_fixture.h"
#include "ui/widgets/forms/type_to_confirm.h"
#include "ui/wizard/review/dialogs/decommission_dialog.h"
#include "ui/wizard/review/dialogs/remove_host_dialog.h"

#include <gmock/gmock.h>

#include <QComboBox>
#include <QSignalSpy>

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
    const QSignalSpy requests(&dialog, &ui::RemoveHostDialog::switchoverRequested);
    EXPECT_FALSE(buttonOf(dialog, "Switchover")->isVisibleTo(&dialog));
    dialog.setPlan(previewOf(dialog, cluster_));
    EXPECT_FALSE(buttonOf(dialog, "Remove host")->isEnabled());
    EXPECT_TRUE(buttonOf(dialog, "Switchover")->isVisibleTo(&dialog));
    buttonOf(dialog, "Switchover")->click();
    EXPECT_EQ(requests.size(), 1);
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
    bool isCovered = false;
    QObject::connect(&dialog, &ui::DeploymentDialog::agreed, &dialog, [&](const auto &plan) {
        isCovered = !plan->plan.losses().empty() && dialog.consentTo(*plan).covers(plan->plan.losses());
    });
    auto *name = dialog.findChild<ui::TypeToConfirm *>()->findChild<QLineEdit *>();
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
