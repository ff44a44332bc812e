#include "tests/support/promised_fields.h"
#include "tests/unit/howdahctl/run_howdahctl.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

namespace howdah::test::kit_command_test {
namespace {

using testing::HasSubstr;

class KitCommand : public testing::Test {
protected:
    void SetUp() override
    {
        write("shop.howdah",
              "howdah: 1\nid: 0b9f2a4e-6f0c-4e51-9d53-6a1b0c7d2e3f\ncluster: shop\n"
              "hosts: [{name: pg1, address: 10.1.0.1, roles: [postgres, etcd], devices: {/d: /dev/vdb}}]\n"
              "disks: {mode: format, mount_points: [/d]}\n"
              "backup: {type: s3, encrypt: true, s3: {bucket: shop, endpoint: s3.example, region: eu, "
              "credentials: instance-role, ca_file: ca.pem}}\n");
        write("ca.pem", "certificate");
        write("secrets", R"({"backup/cipher-pass": "fake-passphrase"})");
        write("right", "a long passphrase\n");
        write("wrong", "another passphrase\n");
    }

    void write(const char *name, const QByteArray &text)
    {
        QFile file(folder_.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
    }

    [[nodiscard]] std::string content(const char *name) const
    {
        QFile file(folder_.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
    }

    QJsonObject run(int code, const QString &arguments)
    {
        const Ended ended = runHowdahctl(folder_.path(), (arguments + " --no-input -o json").split(' '));
        EXPECT_EQ(ended.code, code) << arguments.toStdString() << '\n' << ended.said;
        return QJsonDocument::fromJson(ended.out).object();
    }

    QTemporaryDir folder_;
};

TEST_F(KitCommand, SavesChecksAndOpensForARebuild)
{
    const QJsonObject none = run(6, "check-kit shop.howdah --secrets secrets");
    run(4, "save-kit shop.howdah kit --secrets other --passphrase-file right");
    run(3, "save-kit shop.howdah kit --secrets secrets");
    const QJsonObject saved = run(0, "save-kit shop.howdah kit --secrets secrets --passphrase-file right");
    run(2, "save-kit shop.howdah kit --secrets secrets --passphrase-file wrong");
    expectPromised("check-kit.txt", {none, run(0, "check-kit shop.howdah --secrets secrets")});

    const QString open = "open-kit kit new.howdah --secrets new.secrets --passphrase-file ";
    run(3, open + "wrong");
    run(2, open + "right --rebuild");
    run(2, open + "right --rebuild --yes --host pg9=10.2.0.1");
    EXPECT_EQ(content("new.howdah") + content("new.secrets"), "");
    const QJsonObject opened =
        run(0, open + "right --rebuild --yes --host pg1=db.example,10.2.0.1 --device pg1:/d=/dev/vdc --ssh-user ann");
    expectPromised("kit.txt", {saved, opened});
    for (const char *text : {"address: db.example", "cluster_address: 10.2.0.1", "/dev/vdc", "user: ann",
                             "start_from_backup: true", "/new-repo1-ca.pem"})
        EXPECT_THAT(content("new.howdah"), HasSubstr(text));
    EXPECT_THAT(content("new.secrets"), HasSubstr("fake-passphrase"));
    EXPECT_TRUE(run(0, "check-kit new.howdah --secrets new.secrets").value("current").toBool()) << "only hosts differ";

    const std::string kit = content("kit");
    run(3, "check-kit shop.howdah --secrets kit");
    EXPECT_EQ(content("kit"), kit);
}

} // namespace
} // namespace howdah::test::kit_command_test
