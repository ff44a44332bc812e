#include "core/run/diagnosis/diagnosis.h"

#include "core/base/text_only.h"
#include "core/run/diagnosis/diagnosis_patterns.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <vector>

namespace howdah {

namespace {

struct CompiledPattern {
    QRegularExpression expression;
    const FailurePattern *pattern;
};

const std::vector<CompiledPattern> &compiledPatterns()
{
    static const std::vector<CompiledPattern> compiled = [] {
        std::vector<CompiledPattern> all;
        for (const FailurePattern &pattern : failurePatterns())
            all.push_back({QRegularExpression(pattern.expression.toString()), &pattern});
        return all;
    }();
    return compiled;
}

/// Lines that follow every failure and explain none.
bool isEcho(const QString &line)
{
    static const QRegularExpression echo(
        QStringLiteral("^\\s*$|^\\+ |^See \"?systemctl|journalctl -x|apt does not have a stable CLI|^\\s*\\^|"
                       "^E: Sub-process .* returned an error code|^E: Some index files failed|"
                       "^Processing triggers|^sh: \\d+: set|^Reading (?:package|state)"));
    return echo.match(line).hasMatch();
}

bool soundsLikeError(const QString &line)
{
    static const QRegularExpression error(
        QStringLiteral(
            "\\b(?:FATAL|PANIC|CRITICAL|ALERT|ERROR|error|fatal|failed|failure|cannot|could not|can't|denied|refused|"
            "unable|invalid|not found|No such|timed out|unknown|mismatch)\\b|^E: "),
        QRegularExpression::CaseInsensitiveOption);
    return error.match(line).hasMatch();
}

/// PostgreSQL has answered the step itself, as psql shows it. Its log has the failures of every client: one that cannot log in is no cause then.
bool isAnswered(const QStringList &lines)
{
    static const QRegularExpression answer(QStringLiteral("^(?:psql:\\S+ )?ERROR:  "));
    return std::any_of(lines.begin(), lines.end(), [](const QString &line) { return answer.match(line).hasMatch(); });
}

Advice filled(const char *text, const FailurePattern &pattern, const QRegularExpressionMatch &match)
{
    return advise(text == nullptr ? QString() : QCoreApplication::translate("howdah::Diagnosis", text),
                  {match.captured(1).trimmed(), match.captured(2).trimmed(), pattern.task.command(),
                   pattern.laterTask.command()});
}

/// The last line decides: what is printed last is nearest to the end.
bool lastMatch(const QStringList &lines, const QRegularExpression &expression, QRegularExpressionMatch &match,
               QString &line)
{
    for (auto candidate = lines.crbegin(); candidate != lines.crend(); ++candidate) {
        match = expression.match(*candidate);
        if (match.hasMatch()) {
            line = candidate->trimmed();
            return true;
        }
    }
    return false;
}

QString lastMeaningful(const QStringList &lines, bool mustSoundLikeError)
{
    for (auto line = lines.crbegin(); line != lines.crend(); ++line) {
        if (!isEcho(*line) && (!mustSoundLikeError || soundsLikeError(*line)))
            return line->trimmed();
    }
    return {};
}

QString decisiveLine(const FailureOutput &output)
{
    for (const bool mustSoundLikeError : {true, false}) {
        for (const QStringList *lines : {&output.errorLines, &output.lines}) {
            if (const QString line = lastMeaningful(*lines, mustSoundLikeError); !line.isEmpty())
                return line;
        }
    }
    return {};
}

} // namespace

Diagnosis diagnose(const FailureOutput &output)
{
    const QString own = decisiveLine(output);
    QStringList diagnostics = isAnswered(output.lines) ? QStringList() : output.diagnostics;
    // sudo logs the text of Howdah's scripts, which has the words of every error.
    static const QRegularExpression sudo(QStringLiteral(R"(^\s*\S+ : (?:\(command continued\)|.*; COMMAND=))"));
    diagnostics.removeIf([](const QString &line) { return line.contains(sudo); });
    for (const CompiledPattern &known : compiledPatterns()) {
        QRegularExpressionMatch match;
        QString line;
        if (!lastMatch(output.lines, known.expression, match, line)
            && !lastMatch(diagnostics, known.expression, match, line))
            continue;
        Diagnosis diagnosis{textOnly(filled(known.pattern->cause, *known.pattern, match)),
                            filled(known.pattern->hint, *known.pattern, match),
                            {line},
                            QLatin1String(known.pattern->code)};
        if (!own.isEmpty() && own != line)
            diagnosis.evidence.append(own);
        return diagnosis;
    }

    Diagnosis diagnosis;
    if (!own.isEmpty())
        diagnosis.evidence.append(own);
    if (const QString found = lastMeaningful(diagnostics, true); !found.isEmpty() && found != own)
        diagnosis.evidence.append(found);
    return diagnosis;
}

Error explained(Error error)
{
    const Diagnosis diagnosis = diagnose({error.evidence.split(QLatin1Char('\n')), {}, {}});
    if (diagnosis.cause.isEmpty())
        return error;
    error.what += QStringLiteral(": ") + diagnosis.cause;
    error.hint = diagnosis.hint;
    error.code = diagnosis.code;
    error.evidence = diagnosis.evidence.join(QLatin1Char('\n'));
    return error;
}

} // namespace howdah
