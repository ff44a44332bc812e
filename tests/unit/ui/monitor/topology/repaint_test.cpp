#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/topology/topology_view.h"

#include <QScreen>

#include <functional>

namespace howdah::test::repaint_test {
namespace {

Project withMembers(int members)
{
    Project project = sampleProject();
    Host host = *project.findHost("pg3");
    host.roles = {Role::Postgres};
    for (int i = 4; i <= members; ++i) {
        host.name = QStringLiteral("pg%1").arg(i);
        host.address = host.name;
        project.hosts.push_back(host);
    }
    return project;
}

/// The graph paints only what has changed. With big cards, and with compact ones.
class ChangingGraph : public testing::TestWithParam<int> {
protected:
    void SetUp() override
    {
        graph_.resize(1100, 760);
        graph_.show();
        ASSERT_TRUE(QTest::qWaitForWindowExposed(&graph_));
        look();
    }
    void look(qint64 later = 0)
    {
        workspace_->monitor.replay(sample_.project, sample_.samples());
        graph_.setPicture(ui::pictureOf(workspace_->monitor, sample_.when + later));
        QCoreApplication::sendPostedEvents();
        QCoreApplication::processEvents();
    }
    [[nodiscard]] QImage onScreen() const
    {
        return graph_.screen()->grabWindow(graph_.winId()).toImage().convertToFormat(QImage::Format_RGB32);
    }

    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(withMembers(GetParam()));
    LiveSample sample_{withMembers(GetParam())};
    ui::TopologyView graph_;
};

TEST_P(ChangingGraph, IsOnTheScreenAsIfItWerePaintedWhole)
{
    const std::pair<const char *, std::function<void()>> changes[] = {
        {"a little lag", [&] { sample_.setLag("pg3", 4096); }},
        {"more", [&] { sample_.setLag("pg3", 65536); }},
        {"too much", [&] { sample_.setLag("pg3", 212LL * 1024 * 1024); }},
        {"a pending restart", [&] { sample_.host("pg3").patroni->insert("pending_restart", true); }},
        {"out of rotation", [&] { sample_.takeOut("pg2", "L4TOUT"); }},
        {"a pause", [&] { sample_.pause(); }},
        {"a lost host", [&] { sample_.lose("pg3", "no route"); }},
        {"no leader", [&] { sample_.noLeader(); }},
    };
    for (const auto &[what, change] : changes) {
        const QImage before = onScreen();
        change();
        for (const qint64 later : {0, 15'000, 16'000, 40'000}) {
            look(later);
            const QImage partly = onScreen();
            graph_.repaint();
            EXPECT_TRUE(partly == onScreen()) << what << ", " << later << " ms later";
        }
        look();
        EXPECT_TRUE(onScreen() != before) << what;
    }
}

TEST_P(ChangingGraph, PaintsNothingForALookThatSaysTheSame)
{
    struct Paints final : QObject {
        bool eventFilter(QObject *, QEvent *event) override
        {
            count += event->type() == QEvent::Paint ? 1 : 0;
            return false;
        }
        int count = 0;
    } paints;
    for (QWidget *part : graph_.findChildren<QWidget *>())
        part->installEventFilter(&paints);
    look();
    EXPECT_EQ(paints.count, 0);
    look(3000);
    EXPECT_EQ(paints.count, 0) << "current data shows no age";
    look(15'000);
    EXPECT_GT(paints.count, 0);
}

INSTANTIATE_TEST_SUITE_P(Members, ChangingGraph, testing::Values(3, 9));

} // namespace
} // namespace howdah::test::repaint_test
