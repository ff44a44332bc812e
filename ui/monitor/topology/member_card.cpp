#include "ui/monitor/topology/member_card.h"

#include "core/cluster/status/member_detail.h"
#include "core/facts/postgres/lsn.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/text.h"
#include "ui/widgets/text_line.h"

#include <QPainter>

#include <algorithm>
#include <tuple>

namespace howdah::ui {

namespace {

constexpr int padding = 12;
constexpr int above = 10; ///< and below
constexpr int gap = 3;

int lineHeight(const QFont &font)
{
    return QFontMetrics(font).height();
}

int headHeight()
{
    return std::max(lineHeight(nameFont()), 20);
}

/// All that the frame and the first line are made of.
auto outlineOf(const MemberView &member)
{
    return std::tie(member.name, member.state, member.chip, member.leads, member.listed, member.reached);
}

} // namespace

void MemberCard::setMember(const MemberView &member, bool compact, bool paused)
{
    if (outlineOf(member) != outlineOf(member_) || compact != compact_ || paused != paused_)
        update();
    else if (compact ? briefOf(member) != briefOf(member_) : member != member_)
        update(interior().intersected(QRect(0, headRow().bottom() + gap, width(), height())));
    member_ = member;
    compact_ = compact;
    paused_ = paused;
    const QString sentence = sentenceOf(member);
    setAccessibleName(sentence);
    setToolTip(sentence);
}

int MemberCard::heightOf(bool compact, const QFont &font)
{
    if (compact)
        return 2 * 9 + headHeight() + lineHeight(captionFont()) + 2;
    return 2 * above + headHeight() + 3 * (lineHeight(font) + gap) + lineHeight(captionFont()) + gap;
}

NodeCard::Frame MemberCard::frame(const Tokens &tokens) const
{
    if (!member_.reached && !member_.listed)
        return {tokens.unknown.line, 2, true};
    if (!member_.reached)
        return {tokens.unknown.line, 1, true};
    if (member_.state == State::Problem)
        return {tokens.problem.text, 1.5};
    if (member_.leads)
        return {tokens.leader.text, 2};
    if (member_.state == State::Warning)
        return {tokens.warn.line, 1};
    return {tokens.replica.line, 1};
}

QString MemberCard::stateLine(const MemberView &member)
{
    const QString state =
        member.timeline > 0 ? tr("%1 · timeline %2").arg(member.stateText).arg(member.timeline) : member.stateText;
    return member.sessions && member.reached
               ? QStringLiteral("%1 · %2").arg(state, tr("%n session(s)", nullptr, *member.sessions))
               : state;
}

MemberCard::Brief MemberCard::briefOf(const MemberView &member)
{
    const QString text =
        !member.listed || !member.reached
            ? QStringLiteral("%1 · %2").arg(member.stateText, member.inProject ? member.age.text : member.reason)
        : member.leads ? stateLine(member)
                       : tr("%1 · lag %2").arg(member.stateText, lagText(member));
    return {member.pendingRestart ? tr("%1 · restart pending").arg(text) : text,
            member.lagOverLimit || member.pendingRestart};
}

QRect MemberCard::headRow() const
{
    return {padding, compact_ ? 9 : above, width() - 2 * padding, headHeight()};
}

void MemberCard::paintHead(QPainter &painter, const Tokens &tokens, const QRect &row) const
{
    const int height = row.height();
    paintState(&painter, QRectF(row.left(), row.top() + (height - 16) / 2.0, 16, 16), member_.state, tokens);
    const int chip = chipSize(member_.chip, font()).width();
    paintChip(&painter, QRect(row.right() - chip + 1, row.top(), chip, height), member_.chip, font(), tokens);
    int right = row.right() - chip - 8;
    if (paused_) {
        ui::icon(QStringLiteral("media-playback-pause"))
            .paint(&painter, QRect(right - 14, row.top() + (height - 14) / 2, 14, 14));
        right -= 20;
    }
    paintText(painter, QRect(row.left() + 22, row.top(), right - row.left() - 22, height), member_.name, nameFont(),
              member_.reached ? tokens.text : tokens.unknown.text, Qt::ElideMiddle);
}

void MemberCard::paintInside(QPainter &painter, const Tokens &tokens)
{
    const QRect head = headRow();
    if (painter.clipBoundingRect().top() < head.bottom() + gap)
        paintHead(painter, tokens, head);
    int top = head.bottom() + 1 + gap;
    const auto next = [&](const QFont &font) {
        const QRect where(head.left(), top, head.width(), lineHeight(font));
        top += lineHeight(font) + gap;
        return where;
    };
    const bool bad = member_.state == State::Problem;
    const QColor stateColor = bad ? tokens.problem.text : member_.reached ? tokens.text : tokens.unknown.text;
    if (compact_) {
        const Brief brief = briefOf(member_);
        paintText(painter, next(captionFont()), brief.text, captionFont(), brief.warns ? tokens.warn.text : stateColor);
        return;
    }
    QFont strong = font();
    strong.setBold(bad || !member_.listed);
    paintText(painter, next(strong), stateLine(member_), strong, stateColor);
    const QRect second = next(font());
    if (!member_.reason.isEmpty() && (bad || !member_.reached)) {
        // An error of the connection begins with the host, which the card names anyway, and ends with the cause.
        paintText(painter, second, member_.reason, font(), stateColor,
                  member_.reached ? Qt::ElideRight : Qt::ElideLeft);
    } else if (member_.position) {
        const int used = paintText(painter, second, tr("LSN "), font(), stateColor);
        paintText(painter, second.adjusted(used, 0, 0, 0), lsnText(*member_.position), codeFont(), stateColor);
    }
    const QRect third = next(font());
    if (!member_.reached && member_.position)
        paintText(painter, third, tr("LSN %1 then").arg(lsnText(*member_.position)), codeFont(), tokens.unknown.text);
    else
        paintDisks(painter, tokens, third);
    if (member_.reached || member_.age.text != member_.stateText)
        paintFoot(painter, tokens, next(captionFont()));
}

void MemberCard::paintDisks(QPainter &painter, const Tokens &tokens, QRect where) const
{
    if (!member_.reached)
        return;
    for (const DiskUse &disk : member_.disks) {
        const QString text = tr("%1 %2 %").arg(disk.mount).arg(qRound(disk.used * 100));
        const int width = textWidth(text, font());
        if (where.width() < 50 + width)
            return;
        const QRectF bar(where.left() + 0.5, where.center().y() - 3.5, 42, 8);
        const QColor fill = disk.state == State::Ok ? tokens.buttonLine : tokens.of(toneOf(disk.state)).text;
        painter.fillRect(QRectF(bar.left(), bar.top(), bar.width() * std::clamp(disk.used, 0.0, 1.0), bar.height()),
                         fill);
        painter.setPen(QPen(tokens.buttonLine, 1));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(bar);
        paintText(painter, where.adjusted(50, 0, 0, 0), text, font(), disk.state == State::Ok ? tokens.text : fill);
        where.setLeft(where.left() + 50 + width + 12);
    }
}

void MemberCard::paintFoot(QPainter &painter, const Tokens &tokens, const QRect &where) const
{
    QRect left = where;
    QString mark = member_.pendingRestart ? tr("restart pending") : QString();
    if (mark.isEmpty() && member_.restartsAt.isValid())
        mark = tr("restarts at %1").arg(member_.restartsAt.toLocalTime().toString(QStringLiteral("HH:mm")));
    if (!mark.isEmpty()) {
        const int width =
            paintText(painter, where, mark, captionFont(), tokens.warn.text, Qt::ElideRight, Qt::AlignRight);
        left.setRight(where.right() - width - 8);
    }
    QString age = member_.age.state == State::Unknown ? member_.age.text : tr("sample %1").arg(member_.age.text);
    if (member_.leads && !member_.version.isEmpty() && mark.isEmpty())
        age = QStringLiteral("%1 · %2").arg(member_.version, age);
    if (member_.age.state != State::Ok) {
        paintState(&painter, QRectF(left.left(), left.top() + (left.height() - 12) / 2.0, 12, 12), member_.age.state,
                   tokens);
        left.setLeft(left.left() + 17);
    }
    paintText(painter, left, age, captionFont(), member_.age.state == State::Warning ? tokens.warn.text : tokens.muted);
}

} // namespace howdah::ui
