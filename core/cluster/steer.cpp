#include "core/cluster/steer.h"

#include "core/base/pause.h"
#include "core/cluster/ask_server.h"
#include "core/cluster/cluster_text.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/facts/postgres/lost_slot.h"
#include "core/project/member_slot.h"

namespace howdah {

namespace {

using Clock = std::chrono::steady_clock;

std::chrono::milliseconds since(Clock::time_point began)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - began);
}

Result<OperationAnswer> askPatroni(const Operation &operation, const OperationCall &call, const SteerInput &input,
                                   Transport &transport, const std::stop_token &stop)
{
    Result<RestAnswer> answer =
        ask(restAddressOf(input.project, call.member, input.restPassword), call.request, transport, stop);
    return answer ? Result<OperationAnswer>(judge(operation, *answer)) : fail(answer.error());
}

Result<OperationAnswer> runThere(const Command &command, Transport &transport, const std::stop_token &stop)
{
    const Result<CommandOutput> output = transport.run(command, stop);
    if (!output)
        return fail(output.error());
    if (output->status == 0)
        return OperationAnswer{Answered::Done, QString::fromUtf8(output->out).trimmed()};
    return OperationAnswer{Answered::Refused, QString::fromUtf8(output->err).trimmed()};
}

/// Whom clients lose by it, at least for a moment; "" = nobody.
QString takesAway(const Operation &operation, const ClusterStatus &now)
{
    if (std::holds_alternative<Switchover>(operation))
        return now.leader;
    if (const auto *restart = std::get_if<Restart>(&operation))
        return restart->member;
    const auto *order = std::get_if<ServiceOrder>(&operation);
    return order != nullptr && !order->start && order->service == HostService::Patroni ? order->host : QString();
}

/// Will the cluster tell whether it came to be? Of a restart only the member itself does, by the time at which it started.
bool canBeSeen(const Operation &operation, const ClusterStatus &before)
{
    const auto *restart = std::get_if<Restart>(&operation);
    const auto *copy = std::get_if<Reinitialize>(&operation);
    const QString name = restart != nullptr ? restart->member : copy != nullptr ? copy->member : QString();
    const MemberStatus *member = memberOf(before, name);
    return leavesTrace(operation) && (name.isEmpty() || (member != nullptr && member->started.isValid()));
}

void note(const SteerInput &input, const QString &text)
{
    if (input.note)
        input.note(text);
}

/// Looks until what was asked for has come to be, or can no longer be hoped for. What was answered is known already.
Result<SteerOutcome> watch(SteerOutcome outcome, const Operation &operation, const ClusterStatus &before,
                           const SteerInput &input, Clock::time_point began, const std::stop_token &stop)
{
    const Clock::time_point limit = began + settleLimit(operation, input.project);
    QString leader = before.leader;
    while (true) {
        const Clock::time_point asked = Clock::now();
        outcome.after = input.look(stop);
        if (outcome.after.leader != leader) {
            leader = outcome.after.leader;
            note(input, leader.isEmpty() ? ClusterText::tr("no leader") : ClusterText::tr("%1 leads").arg(leader));
        }
        outcome.settled = isSettled(operation, before, outcome.after);
        outcome.took = since(began);
        if (outcome.settled)
            outcome.open = leftOpen(operation, outcome.after);
        if (outcome.settled || Clock::now() > limit || (input.isLeft && input.isLeft()))
            return outcome;
        if (!pauseFor(restAfter(asked, input.pause), stop))
            return fail(ErrorKind::Cancelled,
                        ClusterText::tr("stopped while looking; what was asked for goes on in the cluster"));
    }
}

/// A reinitialized member would otherwise find the same invalidated slot. If this fails, the alert for the slot remains.
void recreateLostSlot(const Operation &operation, const ClusterStatus &status, const SteerInput &input,
                      const std::stop_token &stop)
{
    const auto *reinitialize = std::get_if<Reinitialize>(&operation);
    const MemberStatus *member = reinitialize != nullptr ? memberOf(status, reinitialize->member) : nullptr;
    const std::shared_ptr<Transport> leader =
        member != nullptr && member->slotLost ? input.through(status.leader) : nullptr;
    if (!leader)
        return;
    const Command recreate =
        serverScript(input.project, QStringLiteral("ask\n"), recreateLostSlotSql(memberSlotName(member->name)));
    const Result<QByteArray> done = askServer(*leader, status.leader, recreate, stop);
    note(input,
         done ? ClusterText::tr("recreated the invalidated replication slot of %1").arg(member->name)
              : ClusterText::tr("could not recreate the invalidated replication slot of %1: %2")
                    .arg(member->name, done.error().evidence.isEmpty() ? done.error().what : done.error().evidence));
}

/// One operation that is no series of others.
Result<SteerOutcome> carryOut(const Operation &operation, const ClusterStatus &before, const SteerInput &input,
                              const std::stop_token &stop)
{
    const OperationCall call = callFor(operation, before);
    const std::shared_ptr<Transport> transport = call.member.isEmpty() ? nullptr : input.through(call.member);
    if (!transport)
        return fail(ErrorKind::Connect, ClusterText::tr("no member of %1 can be asked").arg(input.project.cluster),
                    ClusterText::tr("see howdahctl status: which hosts answer?"));

    recreateLostSlot(operation, before, input, stop);
    const Clock::time_point began = Clock::now();
    note(input, call.command
                    ? ClusterText::tr("on %1: %2").arg(call.member, call.command->display())
                    : ClusterText::tr("asking %1: %2 %3").arg(call.member, call.request.method, call.request.path));
    const Result<OperationAnswer> answer =
        call.command ? runThere(*call.command, *transport, stop) : askPatroni(operation, call, input, *transport, stop);
    if (stop.stop_requested())
        return fail(ErrorKind::Cancelled,
                    ClusterText::tr("stopped; %1 may have begun what it was asked for").arg(call.member));
    SteerOutcome outcome;
    outcome.answer = answer ? *answer : OperationAnswer{Answered::Unsure, answer.error().what};
    outcome.answer.text = input.redactor.redact(outcome.answer.text);
    if (!outcome.answer.text.isEmpty())
        note(input, outcome.answer.text);

    const bool cannotBeSeen = outcome.answer.answered == Answered::Unsure && !canBeSeen(operation, before);
    if (outcome.answer.answered == Answered::Refused || cannotBeSeen) {
        outcome.after = before;
        outcome.took = since(began);
        return outcome;
    }
    return watch(std::move(outcome), operation, before, input, began, stop);
}

} // namespace

Result<SteerOutcome> steer(const Operation &operation, const SteerInput &input, std::stop_token stop)
{
    const Clock::time_point began = Clock::now();
    ClusterStatus before = input.look(stop);
    if (stop.stop_requested())
        return fail(ErrorKind::Cancelled, ClusterText::tr("stopped; nothing was asked for"));
    // Whom a copy takes away may be who is about to lead.
    if (before.leader.isEmpty() && !std::holds_alternative<Reinitialize>(operation))
        before = input.before;
    const OperationForecast seen = forecast(operation, input.project, before);
    if (seen.refused)
        return fail(*seen.refused);
    if (const Result<> agreed = input.consent.covers(seen.peril.losses); !agreed)
        return fail(agreed.error());

    QStringList open;
    SteerOutcome outcome;
    bool isFirst = true;
    for (const Operation &turn : turnsOf(operation, before)) {
        if (!std::exchange(isFirst, false) && before.leader.isEmpty())
            return fail(ErrorKind::Blocked, ClusterText::tr("nobody leads any more: the rest was left out"),
                        ClusterText::tr("the next one may be just about to take over; ask again when somebody leads"));
        if (before.leader != input.before.leader && takesAway(turn, before) == before.leader)
            return fail(ErrorKind::Blocked,
                        ClusterText::tr("%1 leads by now, and was not to be taken away").arg(before.leader),
                        ClusterText::tr("look at the cluster again, and decide anew"));
        Result<SteerOutcome> done = carryOut(turn, before, input, stop);
        if (!done)
            return done;
        outcome = *std::move(done);
        outcome.took = since(began);
        if (!outcome.settled)
            return outcome;
        if (!outcome.open.isEmpty())
            open << outcome.open;
        before = outcome.after;
    }
    outcome.open = open.join(QStringLiteral("; "));
    return outcome;
}

} // namespace howdah
