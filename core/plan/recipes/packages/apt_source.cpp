#include "core/plan/recipes/packages/package_sources.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

QStringList wordsOf(const QString &text)
{
    static const QRegularExpression blank(QStringLiteral("\\s+"));
    return text.split(blank, Qt::SkipEmptyParts);
}

bool isPgdg(const QString &uri)
{
    static const QRegularExpression form(QStringLiteral("^[a-z+]+://(?:[^/@]*@)?apt\\.postgresql\\.org[:/]"));
    return form.match(uri).hasMatch();
}

/// deb [signed-by=… arch=…] URI SUITE COMPONENT…
bool lineHasIt(const QString &line, const QString &suite)
{
    static const QRegularExpression form(
        QStringLiteral("^\\s*deb\\s+(?:\\[[^\\]]*\\]\\s*)?(\\S+)\\s+(\\S+)\\s+([^#]*)"));
    const QRegularExpressionMatch entry = form.match(line);
    return entry.hasMatch() && isPgdg(entry.captured(1)) && entry.captured(2) == suite
           && wordsOf(entry.captured(3)).contains(QStringLiteral("main"));
}

/// One entry of a deb822 file.
bool stanzaHasIt(const QString &stanza, const QString &suite)
{
    const auto field = [&](const char *name) {
        const QRegularExpression form(QStringLiteral("^%1:(.*(?:\\n[ \\t].*)*)").arg(QLatin1String(name)),
                                      QRegularExpression::MultilineOption | QRegularExpression::CaseInsensitiveOption);
        return wordsOf(form.match(stanza).captured(1));
    };
    const QStringList uris = field("URIs");
    const QString enabled = field("Enabled").value(0, QStringLiteral("yes")).toLower();
    static const QStringList off{QStringLiteral("no"), QStringLiteral("false"), QStringLiteral("off"),
                                 QStringLiteral("0")};
    return std::any_of(uris.begin(), uris.end(), isPgdg) && field("Types").contains(QStringLiteral("deb"))
           && field("Suites").contains(suite) && field("Components").contains(QStringLiteral("main"))
           && !off.contains(enabled);
}

bool fileHasIt(const QString &path, const FileFact &file, const QString &suite)
{
    if (!file.content)
        return false;
    const QString text = QString::fromUtf8(file.content->reveal());
    const bool isList = path.endsWith(QLatin1String(".list"));
    static const QRegularExpression emptyLine(QStringLiteral("\\n[ \\t]*\\n"));
    const QStringList found = isList ? text.split(QLatin1Char('\n')) : text.split(emptyLine);
    return std::any_of(found.begin(), found.end(),
                       [&](const QString &one) { return isList ? lineHasIt(one, suite) : stanzaHasIt(one, suite); });
}

} // namespace

std::vector<ManagedFile> aptSource(const Platform &platform, const HostFacts &facts)
{
    const QString suite = facts.os.codename + QStringLiteral("-pgdg");
    bool isThere = false;
    for (auto file = facts.files.cbegin(); file != facts.files.cend(); ++file) {
        if (file.key() != platform.pgdgFile && file.key().startsWith(QLatin1String("/etc/apt/sources.list")))
            isThere = isThere || fileHasIt(file.key(), *file, suite);
    }
    if (isThere && facts.file(platform.pgdgFile).kind == FileKind::Absent)
        return {};
    // The key comes with the distribution's own postgresql-common, so no key travels over an unproven path.
    return {{platform.pgdgFile,
             Secret(QStringLiteral("Types: deb\n"
                                   "URIs: https://apt.postgresql.org/pub/repos/apt\n"
                                   "Suites: %1\n"
                                   "Components: main\n"
                                   "Signed-By: /usr/share/postgresql-common/pgdg/apt.postgresql.org.asc\n%2")
                        .arg(suite, isThere ? QStringLiteral("Enabled: no\n") : QString()))}};
}

} // namespace howdah
