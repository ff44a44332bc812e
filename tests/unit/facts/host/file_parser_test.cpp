#include "core/facts/host/file_parser.h"

#include <gtest/gtest.h>

namespace howdah::test::file_parser_test {
namespace {

QByteArray record(const QByteArrayList &entries)
{
    return entries.join('\0') + '\0';
}

QByteArray line(const QByteArray &path, int offset, const QByteArray &text)
{
    return path + '\0' + QByteArray::number(offset) + ':' + text + '\n';
}

class Files : public testing::Test {
protected:
    Result<> parse(const QByteArrayList &asked, const QByteArray &records, const QByteArray &errors = {})
    {
        return parseFiles("files", asked, records, content, errors, files);
    }

    /// Of a file of that size.
    std::optional<Secret> readAs(int size)
    {
        EXPECT_TRUE(parse({"/a"}, record({"/a", "f", "644", "root", "root", QByteArray::number(size), "", "", "."})));
        return files.value(QStringLiteral("/a")).content;
    }

    QByteArray content;
    QMap<QString, FileFact> files;
};

TEST_F(Files, with_content_and_metadata)
{
    content = line("/etc/hosts", 0, "hello");
    ASSERT_TRUE(
        parse({"/etc/hosts", "/data", "/etc/localtime", "/dev/null"},
              record({"/etc/hosts", "f", "640", "root", "postgres", "6", "", "", "."})
                  + record({"/data", "d", "2750", "postgres", "postgres", "4096", "", "empty", "!"})
                  + record({"/etc/localtime", "l", "777", "root", "root", "27", "/usr/share/zoneinfo/UTC", "", "!"})
                  + record({"/dev/null", "c", "666", "root", "root", "0", "", "", "!"})));

    const FileFact hosts = files.value(QStringLiteral("/etc/hosts"));
    EXPECT_EQ(hosts.kind, FileKind::File);
    EXPECT_EQ(hosts.owner, QStringLiteral("root"));
    EXPECT_EQ(hosts.group, QStringLiteral("postgres"));
    EXPECT_EQ(hosts.mode, 0640);
    EXPECT_EQ(hosts.size, 6);
    EXPECT_FALSE(hosts.empty);
    ASSERT_TRUE(hosts.content);
    EXPECT_EQ(hosts.content->reveal(), "hello\n");

    const FileFact data = files.value(QStringLiteral("/data"));
    EXPECT_EQ(data.kind, FileKind::Directory);
    EXPECT_EQ(data.mode, 02750);
    EXPECT_TRUE(data.empty);
    EXPECT_FALSE(data.content);

    EXPECT_EQ(files.value(QStringLiteral("/etc/localtime")).kind, FileKind::Link);
    EXPECT_EQ(files.value(QStringLiteral("/etc/localtime")).linkTarget, QStringLiteral("/usr/share/zoneinfo/UTC"));
    EXPECT_EQ(files.value(QStringLiteral("/dev/null")).kind, FileKind::Other);
}

TEST_F(Files, an_empty_file_has_content_of_no_bytes)
{
    ASSERT_TRUE(parse({"/e"}, record({"/e", "f", "644", "root", "root", "0", "", "empty", "."})));
    ASSERT_TRUE(files.value(QStringLiteral("/e")).content);
    EXPECT_TRUE(files.value(QStringLiteral("/e")).content->isEmpty());
}

TEST_F(Files, the_size_tells_whether_the_last_line_has_its_end)
{
    content = line("/a", 0, "a:b") + line("/a", 4, "")
              + line("/a", 5,
                     QByteArray("/b\0"
                                "0:c",
                                6));
    EXPECT_EQ(readAs(12), Secret(QByteArray("a:b\n\n/b\0"
                                            "0:c\n",
                                            12)));
    EXPECT_EQ(readAs(11), Secret(QByteArray("a:b\n\n/b\0"
                                            "0:c",
                                            11)));
}

TEST_F(Files, one_that_was_asked_for_twice_has_its_content_once)
{
    content = (line("/a", 0, "1") + line("/a", 2, "2")).repeated(2);
    EXPECT_EQ(readAs(4), Secret(QByteArray("1\n2\n")));
}

TEST_F(Files, a_content_that_is_cut_or_has_grown_is_not_known)
{
    const QByteArray whole = line("/a", 0, "one") + line("/a", 4, "two");
    for (qsizetype length = 0; length < whole.size(); ++length) {
        content = whole.left(length);
        EXPECT_FALSE(readAs(8)) << length;
    }
    content = whole;
    EXPECT_FALSE(readAs(4));
}

TEST_F(Files, absence_must_be_said)
{
    const QByteArrayList asked{"/a", "/b\nb", "/etc/passwd/x"};
    const QByteArray said = "find: '/a': No such file or directory\nfind: '/b\\nb': No such file or directory\n"
                            "find: '/etc/passwd/x': Not a directory\n";
    ASSERT_TRUE(parse(asked, "", said));
    EXPECT_EQ(files.size(), 3);
    EXPECT_EQ(files.value(QStringLiteral("/b\nb")).kind, FileKind::Absent);

    for (const QByteArray &silent : {QByteArray(""), QByteArray("sh: 1: find: not found\n"),
                                     QByteArray("find: '/a': No such file or directory\n")}) {
        const Result<> parsed = parse(asked, "", silent);
        ASSERT_FALSE(parsed) << silent.constData();
        EXPECT_EQ(parsed.error().kind, ErrorKind::Parse);
    }
}

TEST_F(Files, what_cannot_be_looked_at_is_not_absent)
{
    ASSERT_TRUE(
        parse({"/root/x", "/a"}, "", "find: '/root/x': Permission denied\nfind: '/a': No such file or directory\n"));
    EXPECT_EQ(files.value(QStringLiteral("/root/x")).kind, FileKind::Other);
    EXPECT_EQ(files.value(QStringLiteral("/root/x")).problem, QStringLiteral("Permission denied"));
    EXPECT_EQ(files.value(QStringLiteral("/a")).kind, FileKind::Absent);
}

TEST_F(Files, a_host_that_was_too_slow_is_told_as_such)
{
    const QByteArray cut = record({"/a", "f", "644", "root", "root", "6", "", ""});
    const Result<> parsed = parse({"/a", "/b"}, cut, "howdah-no-answer no answer within 30 s\n");
    ASSERT_FALSE(parsed);
    EXPECT_EQ(parsed.error().what, QStringLiteral("could not read files on the host: no answer within 30 s"));
    EXPECT_FALSE(parsed.error().hint.isEmpty());
}

TEST_F(Files, broken_records_are_named_without_their_content)
{
    const QByteArray good = record({"/a", "f", "644", "root", "root", "6", "", "", "."});
    EXPECT_FALSE(parse({"/a"}, good.chopped(2)));
    EXPECT_FALSE(parse({"/other"}, good));
    EXPECT_FALSE(parse({"/a"}, record({"/a", "f", "rwx", "root", "root", "6", "", "", "."})));
    const Result<> parsed = parse({"/a"}, record({"/a", "f", "644", "root", "root", "6", "", "", "secret***."}));
    ASSERT_FALSE(parsed);
    EXPECT_EQ(parsed.error().evidence, QStringLiteral("/a"));
}

} // namespace
} // namespace howdah::test::file_parser_test
