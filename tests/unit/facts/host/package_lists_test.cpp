#include "core/tools/host_script.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QTemporaryDir>

namespace howdah::test::package_lists_test {

TEST(PackageLists, AreCompleteIfEachListWithPackagesIsThere)
{
    const QTemporaryDir lists;
    QByteArray targets;
    for (const QByteArray key : {"main/binary-amd64", "main/binary-all", "universe/binary-amd64", "empty/binary-amd64"})
        targets += "echo " + lists.path().toUtf8() + "/noble_" + QByteArray(key).replace('/', '_') + "_Packages " + key
                   + "/Packages\n";
    writeProgram(lists.path(), "apt-get", targets);
    const auto isCompleteWith = [&](const char *file, const QByteArray &text) {
        writeProgram(lists.path(), file, text);
        return runHere(Command::script(hostScript("package_lists.sh") + "\nhas_all_package_lists"), {}, lists.path())
                   .out
               == "yes\n";
    };
    EXPECT_FALSE(isCompleteWith("noble_main_binary-amd64_Packages", {}));
    EXPECT_FALSE(isCompleteWith("noble_InRelease",
                                " ab 9 main/binary-amd64/Packages\n ab 9 main/binary-all/Packages\n"
                                " ab 9 universe/binary-amd64/Packages\n ab 0 empty/binary-amd64/Packages\n"));
    EXPECT_TRUE(isCompleteWith("noble_universe_binary-amd64_Packages.lz4", {}));
}

} // namespace howdah::test::package_lists_test
