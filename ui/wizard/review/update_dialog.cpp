#include "ui/wizard/review/update_dialog.h"

#include "core/base/moment.h"
#include "core/workflow/update/update.h"
#include "ui/document/questions/question_stack.h"
#include "ui/document/sentence.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/text.h"
#include "ui/wizard/review/update_view.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace howdah::ui {

UpdateDialog::UpdateDialog(Workspace &workspace, QWidget *parent)
    : QDialog(parent),
      verdict_(new InlineQuestion(Tone::Accent)),
      view_(new UpdateView),
      system_(new QCheckBox(workspace.document.project().os.allowReboot
                                ? tr("All packages of the &system, too, with a reboot where one is needed")
                                : tr("All packages of the &system, too; the project allows no reboot"))),
      from_(new QLineEdit),
      until_(new QLineEdit),
      reading_(textLabel()),
      again_(new QPushButton(tr("&Ask again"))),
      go_(new QPushButton),
      look_(workspace)
{
    setWindowTitle(tr("Update %1").arg(workspace.document.project().cluster));
    resize(940, 600);
    if (workspace.deployment.isUpdate())
        system_->setChecked(workspace.deployment.compared()->update->system);
    auto *buttons = new QDialogButtonBox;
    buttons->addButton(again_, QDialogButtonBox::ResetRole);
    buttons->addButton(go_, QDialogButtonBox::ActionRole);
    QPushButton *cancel = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    go_->setProperty("changesHosts", true);
    go_->setAutoDefault(false);
    again_->setAutoDefault(false);
    cancel->setAutoDefault(false); // Enter behind a time neither moves a leader nor throws the time away
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(10);
    layout->addWidget(new QuestionStack(workspace.interaction));
    layout->addWidget(verdict_);
    layout->addWidget(view_, 1);
    layout->addWidget(system_);
    layout->addLayout(makeTimes());
    layout->addWidget(reading_);
    layout->addWidget(buttons);
    cancel->setFocus();

    connect(buttons, &QDialogButtonBox::rejected, this, &UpdateDialog::reject);
    connect(again_, &QPushButton::clicked, this, &UpdateDialog::ask);
    connect(go_, &QPushButton::clicked, this, &UpdateDialog::agree);
    connect(system_, &QCheckBox::toggled, this, &UpdateDialog::replan);
    connect(&look_, &UpdateLook::found, this, &UpdateDialog::setHosts);
    connect(&look_, &UpdateLook::waiting, this,
            [this](const QString &what) { verdict_->setDetail(tr("Waiting for %1.").arg(what)); });
    refreshControls();
}

QLayout *UpdateDialog::makeTimes()
{
    auto *row = new QHBoxLayout;
    const auto add = [&](const QString &name, QLineEdit *field, const QString &empty) {
        auto *label = new QLabel(name);
        label->setBuddy(field);
        field->setAccessibleName(QString(name).remove(QLatin1Char('&')));
        field->setPlaceholderText(empty);
        row->addWidget(label);
        row->addWidget(field, 1);
        connect(field, &QLineEdit::textChanged, this, &UpdateDialog::refreshControls);
    };
    add(tr("&Begin at"), from_, tr("now; or 02:00"));
    add(tr("&No further host after"), until_, tr("without an end; or 04:00"));
    return row;
}

void UpdateDialog::ask()
{
    look_.start();
    showVerdict();
    refreshControls();
}

void UpdateDialog::setHosts(const ComparedPlan &hosts)
{
    shown_ = hosts;
    shown_.update = std::exchange(later_, std::nullopt);
    replan();
    if (shown_.update && canRun())
        begin();
}

void UpdateDialog::reject()
{
    later_.reset();
    look_.requestStop();
    QDialog::reject();
}

void UpdateDialog::replan()
{
    if (shown_.isComplete())
        shown_.plan = planUpdate(shown_.project, shown_.facts, shown_.inputs, system_->isChecked());
    view_->setPlan(shown_);
    showVerdict();
    refreshControls();
}

bool UpdateDialog::canRun() const
{
    return !look_.isRunning() && shown_.isComplete() && shown_.plan.blocked.empty() && !shown_.plan.steps.empty();
}

void UpdateDialog::showVerdict()
{
    const auto say = [this](Tone tone, const QString &headline, const QString &detail, const QString &evidence = {}) {
        verdict_->setTone(tone);
        verdict_->setHeadline(headline);
        verdict_->setDetail(detail);
        verdict_->setEvidence(evidence);
    };
    if (later_) {
        say(Tone::Warn, tr("The update begins at %1").arg(momentText(later_->window.from)),
            tr("This window has to stay open until then, and this computer awake. Cancel calls it off."));
    } else if (look_.isRunning()) {
        say(Tone::Accent, tr("Asking the hosts and their package sources…"), tr("Nothing is installed by that."));
    } else if (shown_.error || !shown_.plan.blocked.empty()) {
        const Error &why = shown_.error ? *shown_.error : shown_.plan.blocked.front();
        say(Tone::Problem, sentence(shown_.project, why.what), why.hint, why.evidence);
    } else if (shown_.plan.isEmpty()) {
        say(Tone::Ok, tr("Every host has the newest packages, and runs them"), {});
    } else {
        QStringList lines{
            tr("Each carries its part again before the next one begins. A leader that has to restart hands over first: "
               "writers are interrupted once, for some seconds.")};
        for (const howdah::Step &step : shown_.plan.steps) {
            for (const Note &note : step.notes())
                lines << sentence(shown_.project, note.what);
        }
        lines.removeDuplicates();
        say(Tone::Accent, tr("One host after another: %1").arg(hostsInTurn(shown_.plan).join(QStringLiteral(", "))),
            lines.join(QLatin1Char('\n')));
    }
}

Result<MaintenanceWindow> UpdateDialog::typedWindow() const
{
    return MaintenanceWindow::read(from_->text(), until_->text(), QDateTime::currentDateTime());
}

void UpdateDialog::refreshControls()
{
    const Result<MaintenanceWindow> window = typedWindow();
    QStringList read;
    if (!window)
        read << window.error().what + QLatin1Char('.') << window.error().hint;
    if (window && window->from.isValid())
        read << tr("From %1.").arg(momentText(window->from));
    if (window && window->until.isValid())
        read << tr("Until %1.").arg(momentText(window->until));
    reading_->setText(read.join(QLatin1Char(' ')));
    QPalette colors = palette();
    colors.setColor(QPalette::WindowText,
                    window ? tokensOf(palette()).muted : tokensOf(palette()).of(Tone::Problem).text);
    reading_->setPalette(colors);
    go_->setText(from_->text().trimmed().isEmpty() ? tr("&Update now") : tr("&Update then"));
    go_->setEnabled(window && canRun());
    again_->setEnabled(!look_.isRunning());
    for (QWidget *choice : std::initializer_list<QWidget *>{system_, from_, until_})
        choice->setEnabled(!later_);
}

void UpdateDialog::agree()
{
    if (const Result<MaintenanceWindow> window = typedWindow()) {
        shown_.update = UpdateWish{system_->isChecked(), *window};
        if (!window->from.isValid()) {
            begin();
            return;
        }
        later_ = shown_.update;
        shown_.transports.clear(); // no connection is kept for hours
        look_.startWhenDue(shown_);
    }
    showVerdict();
    refreshControls();
}

void UpdateDialog::begin()
{
    accept();
    Q_EMIT due(std::make_shared<const ComparedPlan>(std::exchange(shown_, {})));
}

} // namespace howdah::ui
