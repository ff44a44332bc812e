#include "ui/wizard/hosts/findings_line.h"

#include "ui/document/sentence.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"
#include "ui/wizard/hosts/host_edits.h"
#include "ui/wizard/hosts/host_situation.h"

#include <QHBoxLayout>

#include <algorithm>

namespace howdah::ui {

FindingsLine::FindingsLine(ProjectDocument &document, QWidget *parent)
    : QWidget(parent), document_(document), icon_(new StateIcon), text_(new ElidedLabel({}, Qt::ElideRight))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(icon_);
    layout->addWidget(text_, 1);
    setFixedHeight(std::max(16, fontMetrics().height()));
    connect(&document, &ProjectDocument::changed, this, &FindingsLine::follow);
    follow();
}

QString FindingsLine::text() const
{
    return text_->text();
}

void FindingsLine::follow()
{
    const Project &project = document_.project();
    std::vector<Finding> found = findingsOf(document_, -1);
    // A name that has not been typed yet is a problem only when the rest of the page is complete.
    const bool isIncomplete = project.hosts.empty() || firstEmptyRow(project) >= 0;
    std::erase_if(found, [&](const Finding &finding) {
        if (finding.field == QLatin1String("cluster"))
            return isIncomplete && project.cluster.isEmpty();
        return project.hosts.empty() && finding.field == QLatin1String("hosts");
    });
    std::stable_partition(found.begin(), found.end(),
                          [](const Finding &finding) { return finding.severity == Severity::Problem; });
    icon_->setVisible(!found.empty());
    if (found.empty()) {
        text_->setText({});
        return;
    }
    const Finding &worst = found.front();
    const QString text = sentence(project, worst.text);
    icon_->setState(worst.severity == Severity::Problem ? State::Problem : State::Warning);
    text_->setText(worst.hint.isEmpty() ? text : QStringLiteral("%1: %2").arg(text, withFieldLabels(worst.hint)));
}

} // namespace howdah::ui
