#include "ui/wizard/backups/bucket_card.h"

#include "core/base/moment.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/card.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

State stateOf(Verdict verdict)
{
    switch (verdict) {
    case Verdict::Ok: return State::Ok;
    case Verdict::Warning: return State::Warning;
    case Verdict::Problem: return State::Problem;
    case Verdict::NotChecked: return State::Unknown;
    }
    return State::Unknown;
}

QString sentence(QString text)
{
    if (!text.isEmpty())
        text[0] = text[0].toUpper();
    return withFieldLabels(text);
}

} // namespace

BucketCard::BucketCard(Workspace &workspace, QWidget *parent)
    : QWidget(parent),
      card_(new Card(tr("Repository test"))),
      start_(new QPushButton),
      state_(new StateIcon),
      sentence_(textLabel()),
      trial_(workspace)
{
    // The button comes first and is as wide as its longer text, so that no result moves it.
    start_->setText(tr("Test cre&dentials"));
    start_->setMinimumWidth(start_->sizeHint().width());
    card_->body()->addWidget(start_, 0, Qt::AlignLeft);
    auto *row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(state_, 0, Qt::AlignTop);
    row->addWidget(sentence_, 1);
    card_->body()->addLayout(row);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(card_);

    connect(start_, &QPushButton::clicked, this, [this] {
        if (trial_.isRunning())
            trial_.stop();
        else
            trial_.start();
    });
    connect(&trial_, &BucketTrial::changed, this, &BucketCard::follow);
    follow();
}

void BucketCard::follow()
{
    const QString host = trial_.host();
    const bool running = trial_.isRunning();
    start_->setText(running ? tr("&Stop") : tr("Test cre&dentials"));
    start_->setEnabled(running || !host.isEmpty());
    const std::optional<TrialResult> &result = trial_.result();
    const QDateTime shown = result && !running ? result->when : QDateTime();
    if (shown != listed_) {
        listed_ = shown;
        delete items_;
        items_ = nullptr;
        if (listed_.isValid())
            list(*result);
    }
    card_->setAside(listed_.isValid() ? tr("tested %1").arg(clockText(listed_, QDateTime::currentDateTime()))
                                      : QString());

    if (trial_.waitsForYou())
        say(State::NeedsYou, tr("Waiting for you to answer a prompt about %1.").arg(host));
    else if (running)
        say(State::Running, tr("Testing access from %1…").arg(host));
    else if (host.isEmpty())
        say(State::Off, tr("Add a PostgreSQL host to run the test from."));
    else if (trial_.willRepeat())
        say(State::Waiting, tr("The settings have changed. The test runs again when you finish editing."));
    else if (!result)
        say(State::Waiting, tr("The test connects from %1 with these credentials.").arg(host));
    else if (result->error)
        say(State::Problem, tr("The test could not start."));
    else {
        State worst = State::Off;
        for (const PreflightItem &item : result->items)
            worst = worse(worst, stateOf(item.verdict));
        const bool works = worst == State::Ok || worst == State::Warning;
        say(worst, works ? tr("The repository works from %1.").arg(result->host)
                   : worst == State::Problem
                       ? tr("The backup repository test failed on %1.").arg(result->host)
                       : tr("The backup repository could not be tested from %1.").arg(result->host));
    }
}

void BucketCard::list(const TrialResult &result)
{
    items_ = new QWidget;
    auto *grid = new QGridLayout(items_);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(2);
    grid->setColumnStretch(1, 1);
    const auto add = [&](State state, const QString &text, const QString &hint, const QString &evidence) {
        const int row = grid->rowCount();
        grid->addWidget(new StateIcon(state), row, 0, Qt::AlignTop);
        grid->addWidget(textLabel(breakable(sentence(text))), row, 1);
        if (!evidence.isEmpty()) {
            QLabel *line = codeLabel(breakable(evidence));
            line->setWordWrap(true);
            grid->addWidget(line, row + 1, 1);
        }
        if (!hint.isEmpty()) {
            QLabel *line = textLabel(breakable(sentence(hint)));
            line->setForegroundRole(QPalette::PlaceholderText);
            grid->addWidget(line, row + 2, 1);
        }
        grid->setRowMinimumHeight(row + 3, 4);
    };
    if (result.error)
        add(State::Problem, result.error->what, result.error->hint, result.error->evidence);
    for (const PreflightItem &item : result.items) {
        if (item.verdict != Verdict::Ok) // the sentence above covers what works
            add(stateOf(item.verdict), item.text, item.hint, {});
    }
    card_->body()->addWidget(items_);
    items_->setVisible(true);
}

void BucketCard::say(State state, const QString &sentence)
{
    state_->setState(state);
    sentence_->setText(breakable(sentence));
}

} // namespace howdah::ui
