#include "ui/window/notice_area.h"

#include "tests/support/ui/samples.h"
#include "ui/document/project_document.h"

#include <gtest/gtest.h>

namespace howdah::test {
namespace {

TEST(NoticeArea, AHeadlineIsCapitalizedUnlessItStartsWithAHostName)
{
    Project project = sampleProject();
    project.hosts[0].name = "anna";
    ui::ProjectDocument document;
    document.reset(project, {});
    ui::NoticeArea area(document);
    EXPECT_EQ(area.showError({ErrorKind::Io, "could not save", {}, {}})->accessibleName(), "Could not save");
    EXPECT_EQ(area.showError({ErrorKind::Io, "anna is unreachable", {}, {}})->accessibleName(), "anna is unreachable");
}

} // namespace
} // namespace howdah::test
