#include "tests/unit/plan/script_names.h"

#include "core/base/redactor.h"
#include "core/tools/host_program.h"
#include "core/tools/host_script.h"
#include "tests/support/local_script.h"
#include "tests/support/source_path.h"

#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace howdah::test {

namespace {

struct NamedScript {
    QString text;
    QString name;
};

/// Longest first, because a script contains those that it includes.
std::vector<NamedScript> namedScripts()
{
    std::vector<NamedScript> all;
    const auto add = [&](const QString &script, const QString &name) {
        const QString text = script.trimmed();
        const QString json = QString::fromUtf8(QJsonDocument(QJsonArray{text}).toJson(QJsonDocument::Compact));
        QStringList forms{text, QString(text).replace('\'', R"('\'')"), json.mid(2).chopped(2)};
        if (!text.startsWith("#### "))
            forms << Redactor().redact(text); // as in a file
        forms.removeDuplicates();
        forms.removeAll(QString());
        for (const QString &form : forms)
            all.push_back({form, '<' + name + '>'});
    };
    static_cast<void>(hostScript("run_program.sh")); // registers the resources
    const QDir root(":/scripts");
    for (QDirIterator files(root.path(), QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        const QString name = root.relativeFilePath(files.next());
        add(hostScript(qPrintable(name)), name);
        if (name.startsWith("howdah/")) {
            const QString module = name.section('/', 1).chopped(3).replace('/', '.');
            const QStringList arguments = hostProgramArguments(qPrintable(module), {});
            for (const QString &sources : arguments.first(arguments.size() - 2))
                add(sources, "modules");
        }
    }
    add(hostProgramFile({"member.wal_transfer", "site.control", "member.check", "member.backup", "member.catch_up"}),
        "member programs");
    std::ranges::sort(all, [](const NamedScript &one, const NamedScript &other) {
        return one.text.size() == other.text.size() ? one.name < other.name : one.text.size() > other.text.size();
    });
    return all;
}

QSet<QString> linesOfScriptTemplates()
{
    QSet<QString> lines;
    for (QDirIterator files(sourcePath("/templates"), QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        const QStringList own = QString::fromUtf8(contentOf(files.next())).split('\n');
        if (own.contains("#!/bin/sh") || own.contains("#!/bin/bash"))
            lines.unite({own.begin(), own.end()});
    }
    return lines;
}

} // namespace

QString withScriptNames(const QString &text)
{
    static const std::vector<NamedScript> scripts = namedScripts();
    static QHash<QString, QString> known;
    if (!known.contains(text)) {
        QString named = text;
        for (const NamedScript &script : scripts) {
            if (script.text.size() <= named.size())
                named.replace(script.text, script.name);
        }
        known.insert(text, named);
    }
    return known.value(text);
}

QString withoutScriptBody(const QString &content)
{
    static const QSet<QString> templateLines = linesOfScriptTemplates();
    if (!content.startsWith("#!"))
        return withScriptNames(content);
    QStringList lines = withoutScriptComments(withScriptNames(content)).split('\n');
    lines.removeIf([](const QString &line) { return !line.startsWith("#!") && templateLines.contains(line); });
    return lines.join('\n') + '\n';
}

QString withoutScriptComments(const QString &content)
{
    static const QRegularExpression comment(R"(^ *#(?!!| shellcheck ).*\n)", QRegularExpression::MultilineOption);
    return content.startsWith("#!") ? QString(content).remove(comment) : content;
}

} // namespace howdah::test
