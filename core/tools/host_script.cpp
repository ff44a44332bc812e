#include "core/tools/host_script.h"

#include "core/remote/command.h"

#include <QFile>
#include <QHash>
#include <QRegularExpression>

#include <mutex>

// Q_INIT_RESOURCE must stand outside of a namespace; a static library's resources are not registered without it.
static void registerHostScripts()
{
    Q_INIT_RESOURCE(host_scripts);
}

namespace howdah {

namespace {

const QRegularExpression &shellReference()
{
    static const QRegularExpression reference(
        QStringLiteral(R"re(^\. core/\S+/([\w.]+)\n|"\$\(cat core/(?|programs/(howdah/[\w./]+)|\S+/([\w.]+))\)")re"),
        QRegularExpression::MultilineOption);
    return reference;
}

struct ScriptCache {
    std::mutex mutex;
    QHash<QString, QString> texts;
};

/// The monitor sends the fact script to every host every few seconds.
ScriptCache &scriptCache()
{
    static ScriptCache cache;
    return cache;
}

QString expandScript(const QString &name, QStringList &included)
{
    static const QRegularExpression comment(QStringLiteral(R"(^[ \t]*#.*\n)"), QRegularExpression::MultilineOption);
    static const QRegularExpression leadingBlankLines(QStringLiteral(R"(\A\n+)"));

    QString text = hostScriptSource(name);
    if (!name.endsWith(QLatin1String(".sh")))
        return text;
    text.remove(comment).remove(leadingBlankLines);
    included << name;

    QString result;
    qsizetype from = 0;
    for (const QRegularExpressionMatch &match : shellReference().globalMatch(text)) {
        result += text.mid(from, match.capturedStart() - from);
        from = match.capturedEnd();
        if (const QString word = match.captured(2); !word.isEmpty()) {
            QStringList includedInWord;
            result += shellQuoted(expandScript(word, includedInWord).remove(comment));
        } else if (!included.contains(match.captured(1))) {
            result += expandScript(match.captured(1), included);
        }
    }
    return result + text.mid(from);
}

} // namespace

QString hostScript(const char *name)
{
    ScriptCache &cache = scriptCache();
    const QString key = QString::fromLatin1(name);
    const std::scoped_lock lock(cache.mutex);
    if (!cache.texts.contains(key)) {
        QStringList included;
        cache.texts.insert(key, expandScript(key, included));
    }
    return cache.texts.value(key);
}

QHash<QString, QString> loadedHostScripts()
{
    const std::scoped_lock lock(scriptCache().mutex);
    return scriptCache().texts;
}

QString hostScriptSource(const QString &name)
{
    registerHostScripts();
    QFile file(QStringLiteral(":/scripts/") + name);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("script %s is not compiled in", qPrintable(name));
    return QString::fromUtf8(file.readAll());
}

QStringList hostScriptReferences(const QString &name)
{
    QStringList names;
    if (!name.endsWith(QLatin1String(".sh")))
        return names;
    for (const QRegularExpressionMatch &match : shellReference().globalMatch(hostScriptSource(name)))
        names << match.captured(1) + match.captured(2);
    return names;
}

} // namespace howdah
