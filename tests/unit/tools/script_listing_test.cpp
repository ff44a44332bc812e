#include "core/tools/script_listing.h"

#include "core/tools/host_program.h"
#include "core/tools/host_script.h"

#include <gtest/gtest.h>

namespace howdah::test::script_listing_test {
namespace {

TEST(ScriptListing, ABriefTextNamesTheScriptBelowItsLabel)
{
    const Command rename = Command::script(hostScript("rename_data.sh"), {"/a", "/b"});
    EXPECT_EQ(briefText(rename.shownAs("mv /a /b")), "mv /a /b\n# rename_data.sh");
    EXPECT_EQ(briefText(rename), "set -- /a /b\n<rename_data.sh>");
    EXPECT_EQ(briefText(hostProgram("restore.main", {}).shownAs("restore")), "restore\n# howdah.restore.main");
    EXPECT_EQ(briefText(Command::program({"true"})), "true");
}

TEST(ScriptListing, HasEveryLineThatIsSentOnce)
{
    const Command command = hostProgram("restore.main", {{"copy", "/data"}});
    QStringList names;
    const QString call = textWithScriptNames(command, names);
    EXPECT_EQ(call, "set -- '<modules>' restore.main '{\"copy\":\"/data\"}'\n<run_program.sh>");
    const QString listing = scriptListing(names + names);
    for (const char *name :
         {"run_program.sh", "patroni_python.sh", "load_package.py", "howdah/restore/main.py", "howdah/wal.py"})
        EXPECT_EQ(listing.count(hostScriptSource(name)), 1) << name;
}

} // namespace
} // namespace howdah::test::script_listing_test
