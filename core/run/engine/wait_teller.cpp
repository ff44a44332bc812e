#include "core/run/engine/wait_teller.h"

#include "core/base/amount.h"
#include "core/run/run_text.h"

#include <QRegularExpression>

namespace howdah {

namespace {

/// The words of core/programs/howdah/wait.
QString awaited(const QString &word, const QString &detail)
{
    if (word == QLatin1String("answer"))
        return RunText::tr("Patroni is not responding yet");
    if (word == QLatin1String("copy"))
        return detail.isEmpty() ? RunText::tr("Copying the cluster's data")
                                : RunText::tr("Copied %1 MiB of the cluster's data").arg(detail);
    if (word == QLatin1String("initdb"))
        return RunText::tr("PostgreSQL is being initialized");
    if (word == QLatin1String("start"))
        return RunText::tr("PostgreSQL is starting up and not yet accepting connections");
    if (word == QLatin1String("role"))
        return RunText::tr("PostgreSQL is running, but is not yet the leader or a replica");
    if (word == QLatin1String("leader"))
        return RunText::tr("The cluster has no leader yet");
    if (word == QLatin1String("state"))
        return RunText::tr("PostgreSQL is in state “%1”").arg(detail);
    return {};
}

/// "howdah-progress DONE TOTAL RATE [KIND]" of howdah/progress.py. A total of 0 is unknown.
std::optional<TransferProgress> transferIn(const QString &line)
{
    static const QRegularExpression form(
        QStringLiteral(R"re(^howdah-progress (\d{1,18}) (\d{1,18}) (\d{1,18})(?: backup| replay| copy)?$)re"));
    const QRegularExpressionMatch match = form.match(line);
    if (!match.hasMatch())
        return std::nullopt;
    const qint64 total = match.captured(2).toLongLong();
    const qint64 done = std::min(match.captured(1).toLongLong(), total > 0 ? total : match.captured(1).toLongLong());
    const qint64 rate = match.captured(3).toLongLong();
    return TransferProgress{done, total, rate, rate > 0 && total > 0 ? (total - done) / rate : -1};
}

QString transferText(const TransferProgress &progress, const QString &kind)
{
    if (progress.total == 0)
        return RunText::tr("Copied %1 at %2/s").arg(bytesText(progress.done), bytesText(progress.rate));
    const QString amount = (kind == u"backup"   ? RunText::tr("Backed up %1 of %2")
                            : kind == u"replay" ? RunText::tr("Replayed %1 of up to %2 of WAL")
                            : kind == u"copy"   ? RunText::tr("Copied %1 of about %2")
                                                : RunText::tr("Restored %1 of %2"))
                               .arg(bytesText(progress.done), bytesText(progress.total));
    if (progress.rate == 0)
        return amount;
    return RunText::tr("%1 at %2/s; about %3 left")
        .arg(amount, bytesText(progress.rate), spanText(progress.secondsLeft));
}

} // namespace

WaitTeller::WaitTeller(const Step &step, EventStream &events, std::chrono::milliseconds interval)
    : step_(step),
      events_(events),
      interval_(interval),
      summary_(step.title),
      ticker_([this](const std::stop_token &stop) { tick(stop); })
{}

void WaitTeller::begin(const Change &change)
{
    const std::scoped_lock lock(mutex_);
    summary_ = change.summary;
    change_ = &change;
    transfer_.reset();
    began_ = Clock::now();
    due_ = began_ + interval_;
    wakes_.notify_one();
}

bool WaitTeller::takes(const QString &redactedLine)
{
    constexpr QLatin1Char space(' ');
    if (const std::optional<TransferProgress> transfer = transferIn(redactedLine)) {
        const std::scoped_lock lock(mutex_);
        transfer_ = transfer->total > 0 ? transfer : std::nullopt;
        summary_ = transferText(*transfer, redactedLine.section(space, 4));
        say(summary_);
        due_ = Clock::now() + interval_;
        return true;
    }
    if (change_ != nullptr && change_->progress)
        report(change_->progress(redactedLine));
    if (!redactedLine.startsWith(QLatin1String("howdah-waits ")))
        return false;
    const QString what = awaited(redactedLine.section(space, 1, 1), redactedLine.section(space, 2));
    if (what.isEmpty())
        return false;
    const std::scoped_lock lock(mutex_);
    say(what);
    due_ = Clock::now() + interval_ * 3 / 2; // its next line comes a little late
    return true;
}

void WaitTeller::report(const QString &progress)
{
    const std::scoped_lock lock(mutex_);
    if (progress.isEmpty() || std::exchange(summary_, progress) == progress)
        return;
    transfer_.reset();
    say(events_.redacted(progress));
    due_ = Clock::now() + interval_;
}

void WaitTeller::tick(const std::stop_token &stop)
{
    std::unique_lock lock(mutex_);
    while (!stop.stop_requested()) {
        const Clock::time_point due = due_;
        if (wakes_.wait_until(lock, stop, due, [&] { return due_ != due || stop.stop_requested(); }))
            continue;
        say(events_.redacted(summary_));
        due_ = Clock::now() + interval_;
    }
}

void WaitTeller::say(const QString &what)
{
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(Clock::now() - began_).count();
    constexpr qsizetype longest = 200;
    const QString brief = what.size() > longest ? what.left(longest) + QStringLiteral(" …") : what;
    events_.emitEvent(StepLog{step_.id, step_.host, LogLevel::Wait,
                              QStringLiteral("%1 (%2 s)").arg(brief, QString::number(seconds)), transfer_});
}

} // namespace howdah
