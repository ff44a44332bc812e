#include "core/project/availability/session_check.h"

#include <gtest/gtest.h>

namespace howdah::test::session_check_test {
namespace {

TEST(SessionCheck, FailsBeforeTheLockCanExpireAndOutlastsARestartIfThereIsTime)
{
    for (int ttl = 20; ttl <= 120; ++ttl) {
        for (int loop = 1; ttl - loop >= 8; ++loop) {
            const SessionCheck check = sessionCheck(ttl, loop);
            EXPECT_LT(2 + 2 * check.timeout + check.retryDelay, ttl - loop) << ttl << ' ' << loop;
            EXPECT_GE(check.retryDelay, ttl - loop >= 13 ? 6 : 1) << ttl << ' ' << loop;
        }
    }
}

} // namespace
} // namespace howdah::test::session_check_test
