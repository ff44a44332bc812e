#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "tests/unit/ui/monitor/scenes.h"
#include "ui/document/connection_dialog.h"
#include "ui/monitor/topology/balancer_card.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <QComboBox>
#include <QFileDialog>
#include <QPushButton>
#include <QTemporaryDir>

namespace howdah::test::endpoints_test {
namespace {

using testing::HasSubstr;
using testing::Not;
using ui::State;

class Endpoints : public testing::Test {
protected:
    Endpoints() { runsEndpoints(sample); }

    ui::BalancerView view(std::size_t balancer, qint64 age = 2000)
    {
        workspace->monitor.replay(sample.project, sample.samples());
        return pictureOf(workspace->monitor, sample.when + age).balancers.at(balancer);
    }
    static std::string spoken(const ui::BalancerView &balancer)
    {
        ui::BalancerCard card;
        card.setBalancer(balancer, "pg1");
        return card.accessibleName().toStdString();
    }

    std::unique_ptr<ui::Workspace> workspace = workspaceFor(pooledProject());
    LiveSample sample{pooledProject()};
};

TEST_F(Endpoints, ACardHasTheClientsAndTheHolder)
{
    EXPECT_EQ(view(0).overallState(), State::Ok);
    EXPECT_THAT(spoken(view(0)), HasSubstr("port 6432: 412 active, 0 waiting"));
    EXPECT_THAT(spoken(view(0)), HasSubstr("virtual IP 10.1.0.50: held by this host"));
    EXPECT_THAT(spoken(view(1)), HasSubstr("virtual IP 10.1.0.50: standby"));
}

TEST_F(Endpoints, APauseIsShownButIsNoFault)
{
    PoolerFact &figures = sample.host("lb1").poolers[6432];
    figures = {.waiting = 32, .longestWait = 18'200, .maxClients = 2000, .paused = true};
    EXPECT_THAT(spoken(view(0)), HasSubstr("paused, 0 active, 32 waiting, longest wait 18 s"));
    EXPECT_EQ(view(0).overallState(), State::Ok);
    figures.paused = false;
    EXPECT_EQ(view(0).overallState(), State::Warning);
    sample.host("lb1").poolers.clear();
    EXPECT_EQ(view(0).overallState(), State::Problem);
}

TEST_F(Endpoints, OldFiguresAreNotShown)
{
    const auto showsNothing = testing::AllOf(Not(HasSubstr("412")), HasSubstr("10.1.0.50: unknown"));
    EXPECT_THAT(spoken(view(0, 12'000)), showsNothing);
    sample.lose("lb1", "no response");
    EXPECT_THAT(spoken(view(0)), showsNothing);
}

TEST_F(Endpoints, TheConnectionDialogRemembersTheSavedCertificateWhileItExists)
{
    const QTemporaryDir folder;
    const QString file = folder.filePath("saved.pem");
    workspace->document.edit("x", {}, [](Project &project) { project.security.tls = true; });
    static_cast<void>(workspace->completedSecrets());
    {
        const ui::ConnectionDialog dialog(*workspace);
        for (QPushButton *button : dialog.findChildren<QPushButton *>()) {
            if (button->text().contains("certificate"))
                button->click();
        }
        Q_EMIT dialog.findChild<QFileDialog *>()->fileSelected(file);
    }
    EXPECT_THAT(ui::ConnectionDialog(*workspace).text().toStdString(), HasSubstr("saved.pem"));
    ASSERT_TRUE(QFile::remove(file));
    EXPECT_THAT(ui::ConnectionDialog(*workspace).text().toStdString(), Not(HasSubstr("saved.pem")));
}

TEST_F(Endpoints, TheConnectionDialogOffersBothRoutes)
{
    const ui::ConnectionDialog dialog(*workspace);
    EXPECT_THAT(dialog.text().toStdString(), HasSubstr("@10.1.0.50:6432/"));
    for (QComboBox *choice : dialog.findChildren<QComboBox *>()) {
        if (const int direct = choice->findText("Direct", Qt::MatchStartsWith); direct >= 0)
            choice->setCurrentIndex(direct);
    }
    EXPECT_THAT(dialog.text().toStdString(), HasSubstr("@10.1.0.50:5000/"));
}

} // namespace
} // namespace howdah::test::endpoints_test
