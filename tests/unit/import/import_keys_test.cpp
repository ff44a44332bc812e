// Seeded properties: no key of an input file vanishes without a note, in any source format.

#include "core/import/import.h"
#include "core/project/file/project_file.h"
#include "core/project/file/yaml_parser.h"

#include "tests/support/case_files.h"

#include <QRegularExpression>

#include <random>

namespace howdah::test::import_keys_test {
namespace {

using Files = std::vector<importing::ForeignFile>;

/// Files below tests/cases/import. They describe one cluster and nothing else, because one note covers a whole foreign group.
std::vector<Files> samples()
{
    std::vector<Files> all;
    for (const QStringList &names : std::vector<QStringList>{
             {"patroni/patroni.yml", "patroni/members.txt", "playbook-with-repository/pgbackrest_master.conf"},
             {"patroni-each/a.yml", "patroni-each/b.yml", "patroni-each/settings.yml"},
             {"patroni-other-keys/patroni.yml"},
             {"playbook/hosts.cfg", "playbook/vars.yml"},
             {"autobase/inventory", "autobase/vars/main.yml"},
             {"autobase-yaml/inventory.yml", "autobase-yaml/group_vars/all.yml"},
             {"pigsty-other-keys/pigsty.yml"}}) {
        Files &files = all.emplace_back();
        for (const QString &name : names)
            files.push_back({name, readAll(caseFolder("import/") + name)});
    }
    return all;
}

bool isYaml(const importing::ForeignFile &file)
{
    return file.name.endsWith(".yml");
}

QString flowStyle(const YamlValue &value)
{
    static const QRegularExpression bare(R"(\A\w+\z)");
    const auto scalar = [](QString text) { return text.contains(bare) ? text : "'" + text.replace("'", "''") + "'"; };
    QStringList parts;
    for (const YamlValue &item : value.items)
        parts << flowStyle(item);
    for (const YamlEntry &entry : value.entries)
        parts << scalar(entry.key) + ": " + flowStyle(entry.value);
    switch (value.kind) {
    case YamlValue::Kind::Null: return "null";
    case YamlValue::Kind::Text: return scalar(value.text);
    case YamlValue::Kind::List: return "[" + parts.join(", ") + "]";
    case YamlValue::Kind::Map: return "{" + parts.join(", ") + "}";
    }
    return {};
}

struct Node {
    QString key; ///< the nearest one
    YamlValue *value;
};

void collect(YamlValue &value, const QString &key, YamlValue::Kind kind, std::vector<Node> &nodes)
{
    if (value.kind == kind)
        nodes.push_back({key, &value});
    for (YamlValue &item : value.items)
        collect(item, key, kind, nodes);
    for (YamlEntry &entry : value.entries)
        collect(entry.value, entry.key, kind, nodes);
}

/// The project, the notes and the secrets; or the error.
QString outcome(const Files &files)
{
    Result<ImportedProject> imported = importTexts(files);
    if (!imported)
        return "refused: " + imported.error().what;
    imported->project.id.clear();
    QString text = QString::fromUtf8(formatProject(imported->project)) + imported->notes.join('\n');
    for (const QString &name : imported->secrets.keys())
        text += "\n" + name + (imported->secrets.value(name) == Secret(QString("hunter2")) ? " as given" : " changed");
    return text;
}

void addKey(importing::ForeignFile &file, const QString &key, std::mt19937 &random)
{
    if (isYaml(file)) {
        YamlValue document = *parseForeignYaml(file.text, file.name);
        std::vector<Node> maps;
        collect(document, {}, YamlValue::Kind::Map, maps);
        const QByteArrayList values{"1", "word", "false", "[a, b]", "{inner: 1}", "[{inner: [1]}]", "'{{ x | f }}'"};
        const YamlValue value = *parseForeignYaml(values[static_cast<qsizetype>(random() % 7)], {});
        maps[random() % maps.size()].value->entries.push_back({key, {}, value});
        file.text = flowStyle(document).toUtf8();
    } else if (file.name.endsWith(".conf")) {
        file.text += (random() % 2 == 0 ? "\nrepo1-" : "\n[global]\n") + key.toUtf8() + "=1\n";
    } else {
        const QByteArrayList places{"[all:vars]\n", "[master:vars]\n", "[replica:vars]\n",
                                    "[replica]\n" + key.toUtf8().toUpper() + " "};
        file.text += "\n" + places[static_cast<qsizetype>(random() % 4)] + key.toUtf8() + "=1\n";
    }
}

TEST(ImportKeys, AKeyAddedAnywhereIsImportedOrNamed)
{
    constexpr unsigned seeds = 12;
    for (const Files &sample : samples()) {
        unsigned imported = 0;
        for (unsigned seed = 1; seed <= seeds; ++seed) {
            std::mt19937 random(seed);
            Files files = sample;
            QStringList keys;
            for (unsigned i = 0; i < seed * 2; ++i) {
                importing::ForeignFile &file = files[random() % files.size()];
                if (file.name.endsWith(".txt"))
                    continue;
                keys << QString(i % 4 == 3 ? "added_%1_password" : "added_%1_key").arg(i);
                addKey(file, keys.last(), random);
            }
            const QString text = outcome(files);
            if (text.startsWith("refused"))
                continue;
            ++imported;
            for (const QString &key : keys)
                EXPECT_TRUE(text.contains(key)) << (sample[0].name + ": " + key).toStdString() << ", seed " << seed;
        }
        EXPECT_GT(imported, seeds / 2) << sample[0].name.toStdString();
    }
}

/// Another value of the same type, so that no note about a malformed value hides the answer.
QString otherValue(const QString &text, std::mt19937 &random)
{
    static const QMap<QString, QString> opposites{{"true", "false"}, {"false", "true"}, {"on", "off"}, {"off", "on"}};
    bool isNumber = false;
    const int number = text.toInt(&isNumber);
    if (isNumber)
        return QString::number(number <= 1 ? 1 - number : number + 1 + static_cast<int>(random() % 3));
    return opposites.value(text.toLower(), text + static_cast<char>('p' + random() % 9));
}

// This finds a key that is read and then ignored.
TEST(ImportKeys, AChangedValueChangesTheOutcomeOrItsKeyIsNamed)
{
    std::mt19937 random(1);
    for (const Files &sample : samples()) {
        for (std::size_t i = 0; i < sample.size(); ++i) {
            if (!isYaml(sample[i]))
                continue;
            Files files = sample;
            YamlValue document = *parseForeignYaml(files[i].text, {});
            files[i].text = flowStyle(document).toUtf8();
            const QString before = outcome(files);
            ASSERT_FALSE(before.startsWith("refused")) << before.toStdString();
            std::vector<Node> scalars;
            collect(document, {}, YamlValue::Kind::Text, scalars);
            for (const Node &node : scalars) {
                const QString original = std::exchange(node.value->text, otherValue(node.value->text, random));
                files[i].text = flowStyle(document).toUtf8();
                node.value->text = original;
                const QRegularExpression named("(Not imported|were not imported).*\\b"
                                               + QRegularExpression::escape(node.key) + "\\b");
                EXPECT_TRUE(outcome(files) != before || before.contains(named))
                    << (files[i].name + ": " + node.key + ": " + original).toStdString();
            }
        }
    }
}

} // namespace
} // namespace howdah::test::import_keys_test
