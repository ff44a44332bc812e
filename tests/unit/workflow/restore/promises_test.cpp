// What `howdahctl recover -o json` says of a cluster that is down: scripts read it.

#include "core/workflow/restore/recover/recovery_json.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/workflow/restore/found.h"
#include "tests/unit/workflow/restore/restorable_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::promises_test {
namespace {

TEST(Promises, OfARecovery)
{
    Found silent;
    silent.lose(1);
    Found foreign;
    foreign.member(3).systemIdentifier = "8822";
    foreign.voter(3).hasData = false;
    const Found refused = [] {
        Found nobody;
        for (int number : {1, 2, 3})
            nobody.lose(number);
        return nobody;
    }();
    expectPromised("recover.txt", {toJson(silent.picture()), toJson(foreign.picture()), toJson(refused.picture()),
                                   toJson(RestorableCluster().picture())});
}

TEST(Promises, WordsOfTheSteps)
{
    expectWords<RecoveryAct>("recover.steps.act");
}

TEST(Promises, WordsOfTheVerdict)
{
    QStringList words;
    RecoveryPicture picture;
    for (int value = 0; value < 100; ++value) {
        picture.verdict = static_cast<RecoveryVerdict>(value);
        words << toJson(picture)["verdict"].toString();
    }
    expectWords("recover.verdict", words);
}

} // namespace
} // namespace howdah::test::promises_test
