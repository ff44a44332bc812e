#include "core/tools/script_listing.h"

#include "core/tools/host_script.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

QString withNames(QString text, QStringList &names)
{
    const QHash<QString, QString> loaded = loadedHostScripts();
    QStringList longestFirst = loaded.keys(); // a script contains those that it includes
    std::ranges::sort(longestFirst, {}, [&](const QString &name) { return std::pair(-loaded[name].size(), name); });
    for (const QString &name : std::as_const(longestFirst)) {
        const QString script = loaded[name].trimmed();
        if (script.isEmpty() || script.size() > text.size())
            continue;
        const qsizetype before = text.size();
        const QString mark = u'<' + name + u'>';
        text.replace(script, mark);
        text.replace(QString(script).replace(u'\'', QStringLiteral(R"('\'')")), mark);
        if (text.size() != before)
            names << name;
    }
    static const QRegularExpression modules(QStringLiteral(R"((?:#### howdah/\S+\n(?:<howdah/[^>]+>\n)?(?:' ')?)++)"));
    return text.replace(modules, QStringLiteral("<modules>"));
}

} // namespace

QString briefText(const Command &command)
{
    QStringList names;
    const QString named = withNames(command.fullText(), names);
    if (command.label().isEmpty() && command.fullText().endsWith(command.display()))
        return named.trimmed();
    QStringList shown;
    const QString text = withNames(command.display(), shown).trimmed();
    names.removeIf([&](const QString &name) { return name.startsWith(u"howdah/") || shown.contains(name); });
    static const QRegularExpression program(QStringLiteral(R"(<modules>' ([a-z_.]+) )"));
    if (const QRegularExpressionMatch match = program.match(named); match.hasMatch()) {
        names.removeAll(QStringLiteral("run_program.sh"));
        names << QStringLiteral("howdah.") + match.captured(1);
    }
    return names.isEmpty() ? text : text + QStringLiteral("\n# ") + names.join(QStringLiteral(", "));
}

QString textWithScriptNames(const Command &command, QStringList &names)
{
    return withNames(command.fullText(), names).trimmed();
}

QString scriptListing(QStringList names)
{
    names.removeDuplicates();
    for (qsizetype next = 0; next < names.size(); ++next) {
        for (const QString &name : hostScriptReferences(names[next])) {
            if (!names.contains(name))
                names << name;
        }
    }
    names.sort();
    QString text;
    for (const QString &name : std::as_const(names))
        text += QStringLiteral("\n======== %1\n%2").arg(name, hostScriptSource(name));
    return text;
}

bool isProgramFile(const QString &content)
{
    return content.startsWith(u"#!") || content.contains(u"\n#### howdah/");
}

} // namespace howdah
