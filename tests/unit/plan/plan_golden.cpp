#include "tests/unit/plan/plan_golden.h"

#include "core/base/text_diff.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/script_names.h"

#include <gtest/gtest.h>

#include <QRegularExpression>

#include <algorithm>

namespace howdah::test {

namespace {

Command shownWithScriptNames(const Command &command)
{
    static const QRegularExpression size(R"(, \d+ bytes\))");
    QStringList words;
    for (const QString &word : command.argv()) {
        const QString named = withScriptNames(word).trimmed();
        words << (named.startsWith('<') && named.endsWith('>') ? named : shellQuoted(withScriptNames(word)));
    }
    if (words.mid(0, 3) == QStringList{"sh", "-eu", "-c"} && words.value(4) == "howdah")
        words = words.mid(3, 1) + words.mid(5);
    const QString label = withScriptNames(command.label()).replace(size, ")");
    if (words.first().startsWith("<write_files_")) // its arguments repeat the label, with the sizes
        return command.shownAs(label + "\n= " + words.first());
    const QString input = command.fullText().section("\n<<< ", 1, -1, QString::SectionIncludeLeadingSep);
    return command.shownAs((label.isEmpty() ? label : label + "\n= ") + words.join(' ') + withScriptNames(input));
}

void removeScriptText(FileDiff &diff)
{
    static const QRegularExpression position(R"(^@@ .* @@$)", QRegularExpression::MultilineOption);
    const QString before = withoutScriptBody(diff.before);
    const QString after = withoutScriptBody(diff.after);
    if (before != diff.before || after != diff.after)
        diff.unified = unifiedDiff(before, after);
    diff.unified.replace(position, "@@");
    if (diff.before.isEmpty())
        diff.unified.remove("@@\n");
}

/// Without its id, and without its own host in what it needs.
QString comparableText(Step step)
{
    const QRegularExpression ownHost('^' + QRegularExpression::escape(step.id.section('/', 0, 0)) + '/');
    step.needs.replaceInStrings(ownHost, {});
    step.id.clear();
    for (Change &change : step.changes) {
        std::ranges::for_each(change.diffs, removeScriptText);
        std::ranges::transform(change.commands, change.commands.begin(), shownWithScriptNames);
    }
    std::ranges::transform(step.undo, step.undo.begin(), shownWithScriptNames);
    if (step.diagnose)
        step.diagnose = shownWithScriptNames(*step.diagnose);
    Plan plan;
    plan.steps = {step};
    return textOf(plan, NewFiles::Whole).chopped(1);
}

/// The changed lines only: line numbers and context would change with the base.
QString changedLines(const QString &before, const QString &after)
{
    QString text;
    for (const QString &line : unifiedDiff(before, after).split('\n')) {
        if (line.startsWith('+') || line.startsWith('-'))
            text += line + '\n';
    }
    return text;
}

struct StepText {
    QString id;
    QString place;
    QString text;
};

/// Of equally short forms, the one that refers to the step with the same id is taken, and otherwise the first.
QString shortestForm(const StepText &step, std::vector<StepText> known)
{
    std::erase_if(known, [&](const StepText &other) { return other.id.section('/', 1) != step.id.section('/', 1); });
    std::stable_partition(known.begin(), known.end(), [&](const StepText &other) { return other.id == step.id; });
    QString shortest = step.text;
    for (const StepText &other : known) {
        const QString changes = changedLines(other.text, step.text);
        const QString reference = (other.id == step.id ? QString() : ' ' + other.id) + other.place;
        const QString form = " as" + reference + (changes.isEmpty() ? "\n" : ", except\n") + changes;
        if (form.count('\n') < shortest.count('\n'))
            shortest = form;
    }
    return shortest;
}

} // namespace

QString goldenTextOf(const Plan &plan, const Plan &base)
{
    QString text;
    for (const Error &error : plan.blocked)
        text += "blocked: " + describe(error) + '\n';
    for (const Loss &loss : plan.ownLosses)
        text += "destroys: " + loss.what + '\n';
    for (const Note &note : plan.ownNotes)
        text += "note: " + note.what + '\n';
    std::vector<StepText> known;
    for (const Step &step : base.steps)
        known.push_back({step.id, " in the base", comparableText(step)});
    for (const Step &step : plan.steps) {
        const StepText own{step.id, {}, comparableText(step)};
        text += step.id + shortestForm(own, known);
        known.push_back(own);
    }
    return text.isEmpty() ? QStringLiteral("nothing to do\n") : text;
}

void expectGoldenPlan(const QString &name, const Plan &plan, const QString &baseName, const Plan &base)
{
    EXPECT_TRUE(plan.blocked.empty());
    const QString head = baseName.isEmpty() ? QString() : "base: " + baseName + "\n\n";
    expectGolden("plan/" + name + ".txt", head + goldenTextOf(plan, base));
}

} // namespace howdah::test
