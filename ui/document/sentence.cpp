#include "ui/document/sentence.h"

#include "ui/document/tasks.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/inline_question.h"

#include <algorithm>

namespace howdah::ui {

QString sentence(const Project &project, const Advice &advice)
{
    QString text = withTaskNames(advice);
    const QString first = text.section(QLatin1Char(' '), 0, 0);
    const bool isWord = std::all_of(first.begin(), first.end(), [](QChar letter) { return letter.isLower(); });
    if (isWord && !first.isEmpty() && project.findHost(first) == nullptr)
        text[0] = text.at(0).toUpper();
    return withFieldLabels(text);
}

QString shownEvidence(const Error &error)
{
    QStringList lines = error.evidence.split(u'\n');
    if (!error.code.isEmpty())
        lines.removeIf([](const QString &line) { return line.startsWith(u"howdah-error "); });
    return lines.join(u'\n').trimmed();
}

void showErrorIn(InlineQuestion &card, const Project &project, const Error &error)
{
    card.setHeadline(sentence(project, error.what));
    card.setDetail(sentence(project, error.hint));
    card.setEvidence(shownEvidence(error));
    card.clearButtons();
    for (const Task &task : tasksIn(error.hint))
        offerTask(*card.addButton(task.title() + u'…'), task);
}

} // namespace howdah::ui
