#include "core/tools/host_program.h"

#include "tests/support/local_script.h"

#include <gmock/gmock.h>

namespace howdah::test::host_program_test {
namespace {

using testing::HasSubstr;

std::string errorsOf(const QJsonObject &order)
{
    return runHere(hostProgram("server.print_settings", order), {}).err.toStdString();
}

TEST(HostProgram, has_only_the_modules_that_it_imports)
{
    const QString sources = hostProgramArguments("restore.rewind", {}).first();
    EXPECT_TRUE(sources.contains("#### howdah/server/layout.py\n"));
    EXPECT_FALSE(sources.contains("#### howdah/upgrade/"));
}

TEST(HostProgram, a_large_one_runs_from_several_arguments)
{
    ASSERT_GT(hostProgramArguments("migrate.cutover", {}).size(), 3);
    EXPECT_THAT(runHere(hostProgram("migrate.cutover", {}), {}).err.toStdString(), HasSubstr("TypeError: the key "));
}

TEST(HostProgram, a_traceback_names_the_module_and_shows_its_line)
{
    const std::string errors = errorsOf({{"copy", "/nonexistent"}, {"bin", ""}, {"port", 5432}, {"socket", "/run"}});
    EXPECT_THAT(errors, HasSubstr("File \"howdah/server/settings.py\", line "));
    EXPECT_THAT(errors, HasSubstr("with open(directory + \"/PG_VERSION\") as file:"));
}

TEST(HostProgram, an_order_of_another_form_is_rejected)
{
    EXPECT_THAT(errorsOf({{"copy", "/nonexistent"}, {"bin", ""}, {"port", "5432"}}),
                HasSubstr("TypeError: the key port "));
    EXPECT_THAT(errorsOf({{"copy", "/nonexistent"}, {"bin", ""}, {"port", 1}, {"socket", "/run"}, {"other", 1}}),
                HasSubstr("unknown keys: other"));
}

} // namespace
} // namespace howdah::test::host_program_test
