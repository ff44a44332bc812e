#include "ui/run/snippet_view.h"

#include "ui/widgets/text.h"
#include "ui/widgets/viewers/syntax.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QPushButton>
#include <QTimer>

#include <algorithm>

namespace howdah::ui {

SnippetView::SnippetView(const Snippet &snippet, QWidget *parent) : QWidget(parent)
{
    constexpr qsizetype mostLines = 18;
    std::vector<DiffLine> rows;
    qsizetype lines = 0;
    for (const QString &line : snippet.code.split(u'\n')) {
        rows.push_back({.text = line});
        lines += 1 + line.size() / 80; // long lines wrap
    }
    const bool isSql = snippet.language == Snippet::Language::Sql;
    auto *code = new CodeView(CodeView::Gutter::None);
    code->setRows(rows, highlight(snippet.code, QLatin1String(isSql ? "result.sql" : commandsName)));
    code->setAccessibleName(snippet.title);
    code->setFrameShape(QFrame::StyledPanel);
    code->setLineWrapMode(QPlainTextEdit::WidgetWidth);
    code->setTabChangesFocus(true);
    code->setFixedHeight(static_cast<int>(std::min(lines, mostLines)) * (code->fontMetrics().lineSpacing() + 1) + 12);
    auto *copy = new QPushButton(tr("Copy"));
    copy->setObjectName(QStringLiteral("copySnippet"));
    auto *layout = new QGridLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setVerticalSpacing(4);
    layout->setColumnStretch(0, 1);
    layout->addWidget(textLabel(snippet.title), 0, 0);
    layout->addWidget(copy, 0, 1, Qt::AlignBottom);
    layout->addWidget(code, 1, 0, 1, 2);
    connect(copy, &QPushButton::clicked, this, [copy, text = snippet.code] {
        QGuiApplication::clipboard()->setText(text);
        copy->setText(tr("Copied"));
        QTimer::singleShot(2000, copy, [copy] { copy->setText(tr("Copy")); });
    });
}

std::vector<Snippet> joinSql(const std::vector<Snippet> &snippets)
{
    std::vector<Snippet> joined;
    QStringList script;
    for (const Snippet &snippet : snippets) {
        if (snippet.language == Snippet::Language::Sql) // a line break in a name would end the comment
            script << QStringLiteral("-- %1\n%2\n").arg(snippet.title.simplified(), snippet.code);
        else
            joined.push_back(snippet);
    }
    if (!script.isEmpty())
        joined.insert(joined.begin(),
                      {SnippetView::tr("Next, review and run this SQL:"), script.join(u'\n').trimmed()});
    return joined;
}

} // namespace howdah::ui
