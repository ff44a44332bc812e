#include "core/import/aws_profiles.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::aws_profiles_test {
namespace {

const QByteArray keys = "aws_access_key_id = AKIAFAKE\naws_secret_access_key = fake/secret=\n";

TEST(AwsProfiles, MergeBothFiles)
{
    const auto profiles =
        parseAwsProfiles("\xEF\xBB\xBF[prod] # ours\r\nAWS_ACCESS_KEY_ID=AKIAFAKE ; old\r\n"
                         "# aws_session_token = x\r\naws_secret_access_key = fake/secret=\r\n",
                         "[profile  prod]\nregion = eu-west-1\naws_access_key_id = AKIAOTHER\ns3 =\n  region = nested\n"
                         "[sso-session corp]\nsso_start_url = x\n[prod]\nregion = not-a-profile\n[default]\n"
                             + keys);
    ASSERT_EQ(profiles.size(), 2);
    EXPECT_EQ(profiles[0].name, "default");
    EXPECT_EQ(profiles[1].name, "prod");
    EXPECT_EQ(profiles[1].region, "eu-west-1");
    for (const AwsProfile &profile : profiles) {
        EXPECT_FALSE(profile.unusable);
        EXPECT_EQ(profile.accessKey.reveal(), "AKIAFAKE");
        EXPECT_EQ(profile.secretKey.reveal(), "fake/secret=");
    }
}

TEST(AwsProfiles, CredentialsThatExpireAreRefusedWithTheReason)
{
    for (const auto &[settings, reason] :
         std::vector<std::pair<QByteArray, QString>>{{keys + "role_arn = arn:aws:iam::1:role/x", "assumes a role"},
                                                     {"sso_session = corp", "single sign-on"},
                                                     {keys + "aws_session_token = x", "session token"},
                                                     {"credential_process = /bin/false", "does not contain"}}) {
        const auto profiles = parseAwsProfiles("[p]\n" + settings, {});
        ASSERT_EQ(profiles.size(), 1);
        EXPECT_TRUE(profiles[0].unusable.value_or(Error()).what.contains(reason)) << reason.toStdString();
        EXPECT_TRUE(profiles[0].secretKey.isEmpty());
    }
}

TEST(AwsProfiles, MissingAndOversizedFilesAreNamed)
{
    const QTemporaryDir folder;
    QFile file(folder.filePath("credentials"));
    qputenv("AWS_SHARED_CREDENTIALS_FILE", file.fileName().toUtf8());
    qputenv("AWS_CONFIG_FILE", folder.filePath("config").toUtf8());
    const auto missing = readAwsProfiles();
    EXPECT_TRUE(file.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
    file.write("[default]\n" + keys);
    const auto found = readAwsProfiles();
    file.write(QByteArray(2 << 20, '\n'));
    const auto oversized = readAwsProfiles();
    qunsetenv("AWS_SHARED_CREDENTIALS_FILE");
    qunsetenv("AWS_CONFIG_FILE");
    ASSERT_TRUE(found && !missing && !oversized);
    EXPECT_TRUE(missing.error().what.contains(file.fileName()));
    EXPECT_TRUE(oversized.error().what.contains(file.fileName()));
}

} // namespace
} // namespace howdah::test::aws_profiles_test
