#include "ui/document/questions/window_interaction.h"

#include "tests/support/ui/samples.h"

#include <gtest/gtest.h>

#include <thread>

namespace howdah::test {
namespace {

TEST(WindowInteraction, AStopEndsTheQuestionsOfItsWorkerAlone)
{
    ui::WindowInteraction interaction;
    std::stop_source stop;
    std::jthread stopped([&] { EXPECT_FALSE(interaction.acceptHostKey({"pg1", {}, {}, {}}, stop.get_token())); });
    ASSERT_TRUE(waitUntil([&] { return interaction.questions().size() == 1; }));
    std::jthread other([&] { EXPECT_TRUE(interaction.acceptHostKey({"pg2", {}, {}, {}}, {})); });
    ASSERT_TRUE(waitUntil([&] { return interaction.questions().size() == 2; }));

    stop.request_stop();
    stopped.join();
    ASSERT_EQ(interaction.questions().size(), 1U);
    EXPECT_EQ(interaction.questions().front().host(), "pg2");
    EXPECT_FALSE(interaction.askSecret({"pg1", "password"}, stop.get_token())) << "nothing more is asked for it";
    interaction.answer(interaction.questions().front().id, true);
}

} // namespace
} // namespace howdah::test
