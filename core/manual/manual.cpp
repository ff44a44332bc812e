#include "core/manual/manual.h"

#include <QCoreApplication>
#include <QFile>
#include <QRegularExpression>

#include <map>

namespace howdah {

namespace {

QString manualFile(const QString &page)
{
    const QString translated = QStringLiteral(":/help/%1/%2.md").arg(QCoreApplication::translate("Help", "en"), page);
    return QFile::exists(translated) ? translated : QStringLiteral(":/help/%1.md").arg(page);
}

QString textOfFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// The English index is the only table of contents: each of its list items begins with the link to a page.
QStringList pagesOfIndex()
{
    const QRegularExpression item(QStringLiteral(R"(\n- \[[^\]]+\]\(([\w-]+)\.md\))"));
    QStringList pages{QStringLiteral("index")};
    for (const QRegularExpressionMatch &match : item.globalMatch(textOfFile(QStringLiteral(":/help/index.md"))))
        pages << match.captured(1);
    return pages;
}

} // namespace

QStringList manualPages()
{
    static const QStringList pages = pagesOfIndex();
    return pages;
}

QString manualText(const QString &page)
{
    return textOfFile(manualFile(page));
}

QString manualTitle(const QString &page)
{
    const QString text = QLatin1Char('\n') + manualText(page);
    return text.section(QLatin1String("\n# "), 1, 1).section(QLatin1Char('\n'), 0, 0).remove(QLatin1Char('`'));
}

QString headingAnchor(const QString &heading)
{
    static const QRegularExpression punctuation(QStringLiteral(R"([^\w\- ])"),
                                                QRegularExpression::UseUnicodePropertiesOption);
    return heading.toLower().remove(punctuation).replace(QLatin1Char(' '), QLatin1Char('-'));
}

QString manualSectionText(const QString &page, const QString &anchor)
{
    static const QRegularExpression heading(QStringLiteral(R"(\n(##+) (.+))"));
    const QString text = manualText(page);
    QRegularExpressionMatch first;
    for (const QRegularExpressionMatch &match : heading.globalMatch(text)) {
        if (first.hasMatch() && match.capturedLength(1) <= first.capturedLength(1))
            return text.mid(first.capturedStart(1), match.capturedStart() - first.capturedStart(1));
        if (!first.hasMatch() && headingAnchor(match.captured(2)) == anchor)
            first = match;
    }
    return first.hasMatch() ? text.mid(first.capturedStart(1)) : QString();
}

std::vector<ManualSection> searchManual(const QStringList &words)
{
    static const QRegularExpression heading(QStringLiteral(R"(\n(?=##+ ))"));
    constexpr qsizetype headingWeight = 20;
    std::multimap<qsizetype, ManualSection, std::greater<>> found;
    for (const QString &page : manualPages()) {
        for (const QString &section : manualText(page).split(heading)) {
            const QString title = section.section(u'\n', 0, 0).section(u' ', 1).remove(u'`');
            qsizetype score = 0;
            bool hasAll = !words.isEmpty();
            for (const QString &word : words) {
                hasAll = hasAll && section.contains(word, Qt::CaseInsensitive);
                score +=
                    section.count(word, Qt::CaseInsensitive) + headingWeight * title.count(word, Qt::CaseInsensitive);
            }
            if (hasAll)
                found.emplace(score, ManualSection{page, title});
        }
    }
    std::vector<ManualSection> sections;
    sections.reserve(found.size());
    for (const auto &[score, section] : found)
        sections.push_back(section);
    return sections;
}

} // namespace howdah
