// The Overview tab: the graph fits the window, and shows ages and errors where they matter.

#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "tests/unit/ui/monitor/scenes.h"
#include "ui/monitor/alerts/watch_panel.h"
#include "ui/monitor/topology/members_model.h"
#include "ui/monitor/topology/members_table.h"
#include "ui/monitor/topology/topology_lines.h"
#include "ui/monitor/topology/topology_view.h"
#include "ui/theme/tokens.h"

#include <QLabel>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>

namespace howdah::test::overview_test {
namespace {

class Overview : public Monitor {
protected:
    /// The cards that are not completely inside the viewport, or that overlap another.
    [[nodiscard]] std::string misplacedCards() const
    {
        const auto *graph = page_.findChild<ui::TopologyView *>();
        QList<ui::NodeCard *> cards = graph->findChildren<ui::NodeCard *>();
        cards.removeIf([](const ui::NodeCard *card) { return card->isHidden(); }); // that of another site
        QStringList found;
        if (graph->verticalScrollBar()->isVisible() || graph->horizontalScrollBar()->isVisible())
            found << "a scroll bar";
        for (const ui::NodeCard *one : cards) {
            const auto overlaps = [one](const ui::NodeCard *other) {
                return other != one && other->geometry().intersects(one->geometry());
            };
            if (!graph->viewport()->rect().contains(one->geometry()) || std::ranges::any_of(cards, overlaps))
                found << one->accessibleName();
        }
        return found.join('\n').toStdString();
    }
    [[nodiscard]] int visibleAges() const
    {
        return static_cast<int>(std::ranges::count_if(page_.findChildren<QWidget *>(), [](const QWidget *widget) {
            const auto *label = qobject_cast<const QLabel *>(widget);
            return widget->isVisible()
                   && (label != nullptr ? label->text() : widget->accessibleName()).contains("s old");
        }));
    }
};

// In a 1440x900 window the page is more than 840 pixels high; the fixture begins with 780.
TEST_F(Overview, FiveMembersAndTwoLoadBalancersFitWithAndWithoutAlerts)
{
    sample_ = LiveSample(fiveMembers());
    for (const Host &host : sample_.project.hosts)
        sample_.host(host.name).patroniHistory.reset();
    show();
    settle();
    const auto *alerts = page_.findChild<ui::WatchPanel *>();
    ASSERT_TRUE(page_.picture().findings.empty());
    ASSERT_EQ(page_.picture().members.size(), 5U);
    ASSERT_EQ(page_.picture().balancers.size(), 2U);
    EXPECT_EQ(misplacedCards(), "");
    EXPECT_LT(alerts->height(), 50) << "an empty list of alerts leaves its space to the graph";
    EXPECT_EQ(card("pg5")->height(), ui::MemberCard::heightOf(false, page_.font()));

    sample_.lose("pg5", "timed out");
    show();
    settle();
    EXPECT_GT(alerts->height(), 150);
    EXPECT_EQ(misplacedCards(), "");

    page_.resize(1264, 840);
    settle();
    EXPECT_EQ(misplacedCards(), "");
    EXPECT_EQ(card("pg5")->errorLines().join(' '), "timed out");
}

TEST_F(Overview, AnErrorOnACardKeepsItsBeginningAndItsCause)
{
    const QString error = "pg3 (10.7.0.13, port 22) did not respond within 10 s.";
    sample_.lose("pg3", error);
    show();
    settle();
    EXPECT_EQ(card("pg3")->errorLines().join(' '), error);

    sample_.lose("pg3", error + QString(" And more.").repeated(20));
    show();
    EXPECT_TRUE(card("pg3")->errorLines().join(' ').startsWith(error));
    EXPECT_TRUE(card("pg3")->errorLines().last().endsWith(QChar(0x2026)));
}

TEST_F(Overview, AgesAppearOnlyWhenDataIsStale)
{
    const auto *table = page_.findChild<ui::MembersTable *>();
    sample_.when = QDateTime::currentMSecsSinceEpoch();
    show();
    EXPECT_EQ(visibleAges(), 0);
    page_.showView(ui::MonitorPage::Table);
    EXPECT_TRUE(table->isColumnHidden(ui::MembersModel::Sample));

    sample_.when -= 12'000;
    show();
    EXPECT_FALSE(table->isColumnHidden(ui::MembersModel::Sample));
    page_.showView(ui::MonitorPage::Graph);
    EXPECT_GE(visibleAges(), 4) << "three members and the load balancer";
}

TEST(Age, OldDiskFiguresAreReportedEvenIfPatroniAnswers)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    MonitoredHost host{HostFacts(), now, now, {}};
    EXPECT_EQ(ui::ageOf(host, now.toMSecsSinceEpoch()).warning(), "");
    host.told = now.addSecs(-45);
    EXPECT_TRUE(ui::ageOf(host, now.toMSecsSinceEpoch()).warning().contains("45 s"));
}

TEST_F(Overview, NoRouteLabelIsBelowALoadBalancer)
{
    show();
    const ui::ClusterPicture picture = ui::pictureOf(workspace_->monitor, sample_.when);
    for (const QSize room : {QSize(840, 200), QSize(980, 240), QSize(980, 460)}) {
        const ui::TopologyPlaces places = ui::placesFor(picture, room, {.balancer = 160, .member = 96, .line = 20});
        const auto painted = [&](const QString &reason) {
            ui::LinePicture lines = ui::linesOf(picture, places);
            for (ui::LinePicture::Replica &replica : lines.replicas)
                replica.outOfRotation = reason;
            QImage image(places.size, QImage::Format_RGB32);
            image.fill(Qt::white);
            QPainter painter(&image);
            ui::TopologyLines(painter, ui::tokensOf(page_.palette()), lines, places).paint({{80, 130}});
            painter.end();
            return image;
        };
        const QImage labeled = painted("Patroni reports not ready");
        EXPECT_TRUE(labeled != painted({}));
        EXPECT_TRUE(labeled.copy(places.balancers.first()) == painted({}).copy(places.balancers.first()))
            << room.height();
    }
}

} // namespace
} // namespace howdah::test::overview_test
