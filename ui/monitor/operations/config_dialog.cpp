#include "ui/monitor/operations/config_dialog.h"

#include "core/base/text_diff.h"
#include "core/cluster/config/config_drift.h"
#include "core/cluster/config/config_effect.h"
#include "core/cluster/config/dynamic_config.h"
#include "core/facts/postgres/running_versions.h"
#include "core/project/secret_parameters.h"
#include "core/workflow/operation/config_guard.h"
#include "core/workflow/operation/operation_workflow.h"
#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/text.h"
#include "ui/widgets/viewers/find_field.h"
#include "ui/widgets/viewers/syntax.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QPlainTextEdit>
#include <QSyntaxHighlighter>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

/// Lines of a diff on the colours of a diff.
class DiffColors final : public QSyntaxHighlighter {
public:
    explicit DiffColors(QPlainTextEdit *view) : QSyntaxHighlighter(view->document()), view_(view) {}

protected:
    void highlightBlock(const QString &text) override
    {
        const Tokens &tokens = tokensOf(view_->palette());
        QTextCharFormat format;
        if (text.startsWith(QLatin1Char('+')))
            format.setBackground(tokens.diffAdded);
        else if (text.startsWith(QLatin1Char('-')))
            format.setBackground(tokens.diffRemoved);
        else if (text.startsWith(QLatin1String("@@")))
            format.setForeground(tokens.muted);
        setFormat(0, static_cast<int>(text.size()), format);
    }

private:
    QPlainTextEdit *view_;
};

/// Each line for itself: nothing in a configuration of Patroni spans several.
class YamlColors final : public QSyntaxHighlighter {
public:
    explicit YamlColors(QPlainTextEdit *editor) : QSyntaxHighlighter(editor->document()), editor_(editor) {}

protected:
    void highlightBlock(const QString &text) override
    {
        const Tokens &tokens = tokensOf(editor_->palette());
        for (const std::vector<SyntaxSpan> &spans : highlight(text, QStringLiteral("patroni.yml"))) {
            for (const SyntaxSpan &span : spans)
                setFormat(span.start, span.length, colorOf(span.kind, tokens));
        }
    }

private:
    QPlainTextEdit *editor_;
};

} // namespace

std::optional<QJsonObject> dynamicConfigOf(const ClusterMonitor &monitor)
{
    const MonitoredHost &leader = monitor.host(monitor.status().leader);
    if (leader.facts && !leader.isLost() && leader.facts->patroniConfig)
        return leader.facts->patroniConfig;
    for (const Host &host : monitor.project().hosts) {
        const MonitoredHost &seen = monitor.host(host.name);
        if (seen.facts && !seen.isLost() && seen.facts->patroniConfig)
            return seen.facts->patroniConfig;
    }
    return std::nullopt;
}

ConfigDialog::ConfigDialog(Workspace &workspace, QWidget *parent)
    : OperationDialog(workspace,
                      {tr("Patroni configuration"),
                       QStringLiteral("maintenance.md"),
                       {},
                       tr("For emergencies: changes Patroni’s configuration in etcd, without a deployment.")},
                      parent),
      before_(dynamicConfigOf(workspace.monitor).value_or(QJsonObject())),
      editor_(new QPlainTextEdit),
      changes_(new QPlainTextEdit),
      take_(new QCheckBox(tr("Also update the &project, so that the next deployment does not revert this change")))
{
    resize(940, 0);
    for (QPlainTextEdit *text : {editor_, changes_}) {
        text->setFont(codeFont());
        text->setLineWrapMode(QPlainTextEdit::NoWrap);
        text->setMinimumHeight(280);
    }
    editor_->setAccessibleName(tr("Configuration"));
    editor_->setTabChangesFocus(true);
    changes_->setReadOnly(true);
    changes_->setAccessibleName(tr("Pending changes"));
    changes_->setPlaceholderText(tr("No changes yet."));
    new DiffColors(changes_);
    new YamlColors(editor_);
    editor_->setPlainText(configText(before_));
    auto *row = new QHBoxLayout;
    row->setSpacing(12);
    const auto column = [&](const QString &title, QPlainTextEdit *text) {
        auto *side = new QVBoxLayout;
        side->setSpacing(4);
        QLabel *label = boldLabel(title);
        label->setBuddy(text);
        side->addWidget(label);
        side->addWidget(text, 1);
        row->addLayout(side, 1);
        return side;
    };
    column(tr("Configuration"), editor_)->addWidget(new FindField(*editor_));
    column(tr("Pending changes"), changes_);
    inputs()->addRow(row);
    take_->setChecked(true);
    inputs()->addRow(take_);
    connect(editor_, &QPlainTextEdit::textChanged, this, &ConfigDialog::read);
    read();
}

void ConfigDialog::read()
{
    const Result<QJsonObject> after = configFromText(editor_->toPlainText(), before_);
    problem_ = after ? QString() : after.error().what;
    changes_->setPlainText(after ? unifiedDiff(configText(before_), configText(*after)) : QString());
    setOperation(PatchConfig{after ? mergePatch(before_, *after) : QJsonObject()}, tr("&Apply"));
    isTried_ = false;
    if (needsTrial())
        replanSoon();
}

bool ConfigDialog::needsTrial() const
{
    return !project().isForeign() && affectsServer(std::get<PatchConfig>(operation()));
}

bool ConfigDialog::requiresRestart() const
{
    return !configEffect(std::get<PatchConfig>(operation()).changes).restart.isEmpty();
}

Run *ConfigDialog::start(ComparedPlan plan, const Consent &consent)
{
    Run *run = OperationDialog::start(std::move(plan), consent);
    if (!take_->isChecked())
        return run;
    connect(run, &Run::finished, run,
            [run, &owner = workspace(), changes = std::get<PatchConfig>(operation()).changes,
             after = configFromText(editor_->toPlainText(), before_).value_or(QJsonObject())] {
                if (run->end().value_or(RunEnd()).hasSucceeded())
                    owner.recordInProject(tr("Copy the configuration into the project"), [&](Project &project) {
                        takeIntoProject(project, changes, after, oldestRunningPatroni(owner.monitor.facts()));
                    });
            });
    return run;
}

void ConfigDialog::replan()
{
    const std::optional<QJsonObject> now = dynamicConfigOf(workspace().monitor);
    overtaken_ = now && *now != before_;
    if (overtaken_ && configFromText(editor_->toPlainText(), before_).value_or(QJsonObject()) == before_) {
        // Nothing was typed yet: show what holds now.
        before_ = *now;
        overtaken_ = false;
        editor_->setPlainText(configText(before_));
    }
    if (!needsTrial())
        OperationDialog::replan();
    else if (std::exchange(isTried_, true) && (isPlanning() || (plan() && !plan()->error)))
        refresh();
    else
        preview(std::make_shared<OperationWorkflow>(operation()));
}

void ConfigDialog::describe(OperationPreview &preview)
{
    if (preview.refusal && preview.refusal->code == u"nothing-to-do")
        preview.refusal.reset();
    if (const QStringList secret = secretParametersIn(std::get<PatchConfig>(operation()).changes);
        preview.forecast && !secret.isEmpty())
        preview.forecast->warn(secretParametersNote(secret));
    preview.obstacle = problem_;
    if (problem_.isEmpty() && overtaken_)
        preview.obstacle =
            tr("Your change was not applied because the configuration was modified elsewhere. Reopen this "
               "dialog to load the current version.");
}

} // namespace howdah::ui
