#include "ui/document/finding_messages.h"

#include "ui/document/sentence.h"
#include "ui/widgets/forms/field_labels.h"

namespace howdah::ui {

std::vector<std::pair<QString, FieldMessage>> messagesOf(const Project &project, const std::vector<Finding> &findings)
{
    std::vector<std::pair<QString, FieldMessage>> messages;
    messages.reserve(findings.size());
    for (const Finding &finding : findings) {
        // The field itself offers the answers.
        const bool isQuestion = finding.rule == QLatin1String(backupUnansweredRule)
                                || finding.rule == QLatin1String(alertingUnansweredRule);
        messages.emplace_back(finding.field,
                              FieldMessage{finding.severity == Severity::Problem, sentence(project, finding.text),
                                           isQuestion ? QString() : withFieldLabels(finding.hint)});
    }
    return messages;
}

} // namespace howdah::ui
