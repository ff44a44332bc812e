#pragma once

#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "ui/monitor/monitor_page.h"
#include "ui/monitor/topology/member_card.h"

#include <gtest/gtest.h>

#include <QPushButton>
#include <QTest>

namespace howdah::test {

/// The page of a cluster that runs, watched by nobody: the sample is what its hosts said.
class Monitor : public testing::Test {
protected:
    void show()
    {
        workspace_->monitor.replay(sample_.project, sample_.samples());
        page_.resize(1440, 780);
        page_.show();
        ASSERT_TRUE(QTest::qWaitForWindowExposed(&page_));
    }
    ui::MemberCard *card(const QString &name)
    {
        for (ui::MemberCard *found : page_.findChildren<ui::MemberCard *>()) {
            if (found->member().name == name)
                return found;
        }
        return nullptr;
    }
    QPushButton *button(QWidget *of, const QString &text)
    {
        for (QPushButton *found : of->findChildren<QPushButton *>()) {
            if (found->text().remove('&') == text && found->isVisibleTo(of))
                return found;
        }
        return nullptr;
    }

    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(sampleProject());
    LiveSample sample_{sampleProject()};
    ui::MonitorPage page_{*workspace_};
};

} // namespace howdah::test
