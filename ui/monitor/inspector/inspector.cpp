#include "ui/monitor/inspector/inspector.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "core/cluster/alerts/what_if.h"
#include "core/cluster/status/member_detail.h"
#include "core/facts/postgres/lsn.h"
#include "core/project/availability/expected_failover.h"
#include "ui/monitor/inspector/disk_bars.h"
#include "ui/monitor/inspector/fact_grid.h"
#include "ui/monitor/inspector/lag_chart.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/scrolled.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QClipboard>
#include <QFrame>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

QFrame *rule()
{
    auto *line = new QFrame;
    line->setFrameShape(QFrame::HLine);
    line->setForegroundRole(QPalette::Midlight);
    line->setFixedHeight(1);
    return line;
}

/// Stands in for the host of a member that is not in the project.
Host listedHost(const MemberView &member)
{
    Host host;
    host.name = member.name;
    host.address = member.address;
    return host;
}

std::vector<FactRow> memberRows(const MemberView &member, const ClusterPicture &picture)
{
    std::vector<FactRow> rows;
    const MemberView *leader = picture.member(picture.leader);
    const bool follows = member.runs && member.listed && !member.leads && !picture.leader.isEmpty();
    rows.push_back({Inspector::tr("State"), follows && member.stateText == QLatin1String("streaming")
                                                ? Inspector::tr("streaming from %1").arg(picture.leader)
                                                : member.stateText});
    if (!member.reason.isEmpty())
        rows.push_back({Inspector::tr("Reason"), member.reason});
    if (member.timeline > 0)
        rows.push_back({Inspector::tr("Timeline"),
                        leader == nullptr || member.leads ? QString::number(member.timeline)
                        : leader->timeline == member.timeline
                            ? Inspector::tr("%1, same as the leader").arg(member.timeline)
                            : Inspector::tr("%1 (leader is on %2)").arg(member.timeline).arg(leader->timeline)});
    if (member.lag && !member.leads)
        rows.push_back(
            {Inspector::tr("Replay lag"),
             member.receiveLag
                 ? Inspector::tr("%1 (%2 not yet received)").arg(sizeText(*member.lag), sizeText(*member.receiveLag))
                 : sizeText(*member.lag)});
    if (member.lagTime && !member.leads)
        rows.push_back({Inspector::tr("Replay delay"), durationText(*member.lagTime)});
    if (!member.outOfRotation.isEmpty())
        rows.push_back({Inspector::tr("Read pool"), Inspector::tr("excluded: %1").arg(member.outOfRotation)});
    if (member.restartsAt.isValid())
        rows.push_back({Inspector::tr("Restarts at"), clockText(member.restartsAt, QDateTime::currentDateTime())});
    return rows;
}

/// Those that retain the most WAL come first.
FactRow slotRow(std::vector<SlotFact> all)
{
    constexpr qsizetype mostSlots = 10;
    std::ranges::stable_sort(all, std::greater(), &SlotFact::retained);
    QStringList lines;
    for (const SlotFact &slot : all)
        lines << (slot.lost     ? Inspector::tr("%1: invalidated").arg(slot.name)
                  : slot.active ? Inspector::tr("%1: active, retains %2").arg(slot.name, sizeText(slot.retained))
                                : Inspector::tr("%1: inactive, retains %2").arg(slot.name, sizeText(slot.retained)));
    if (lines.size() > mostSlots)
        lines = lines.mid(0, mostSlots) << Inspector::tr("and %1 more").arg(lines.size() - mostSlots);
    return {Inspector::tr("Slots"), lines.isEmpty() ? Inspector::tr("none") : lines.join(u'\n')};
}

std::vector<FactRow> programRows(const MemberDetail &detail)
{
    const auto lsn = [](const std::optional<qint64> &at) { return at ? lsnText(*at) : QString(); };
    std::vector<FactRow> rows{{Inspector::tr("Written LSN"), lsn(detail.written), true},
                              {Inspector::tr("Received LSN"), lsn(detail.received), true},
                              {Inspector::tr("Replayed LSN"), lsn(detail.replayed), true}};
    QStringList programs;
    if (!detail.postgresVersion.isEmpty())
        programs << QStringLiteral("PostgreSQL %1").arg(detail.postgresVersion);
    if (!detail.patroniVersion.isEmpty())
        programs << QStringLiteral("Patroni %1").arg(detail.patroniVersion);
    rows.push_back({Inspector::tr("Versions"), programs.join(QStringLiteral(", "))});
    if (detail.started.isValid())
        rows.push_back({Inspector::tr("Up since"), clockText(detail.started, QDateTime::currentDateTime())});
    if (!detail.patroniVersion.isEmpty()) // else nobody has told
        rows.push_back({Inspector::tr("Tags"),
                        detail.tags.isEmpty() ? Inspector::tr("none") : detail.tags.join(QStringLiteral(", "))});
    return rows;
}

std::vector<FactRow> balancerRows(const QString &host, const ClusterPicture &picture)
{
    std::vector<FactRow> rows;
    for (const BalancerView &balancer : picture.balancers) {
        if (balancer.name != host)
            continue;
        rows.push_back({Inspector::tr("State"),
                        balancer.stateText.isEmpty() ? Inspector::tr("HAProxy is running") : balancer.stateText});
        rows.push_back({Inspector::tr("Port %1").arg(balancer.primary.port),
                        Inspector::tr("read/write, %1").arg(primaryWords(balancer, picture.leader))});
        rows.push_back({Inspector::tr("Port %1").arg(balancer.replica.port),
                        Inspector::tr("read-only, %1").arg(replicaWords(balancer))});
        for (const EndpointView &pooler : balancer.poolers)
            rows.push_back({Inspector::tr("Port %1").arg(pooler.name), QStringLiteral("PgBouncer, ") + pooler.detail});
        if (const std::optional<EndpointView> &address = balancer.virtualIp)
            rows.push_back({Inspector::tr("Virtual IP"), QStringLiteral("%1, %2").arg(address->name, address->detail)});
        for (const ServerView &server : balancer.replica.servers) {
            if (server.member != picture.leader)
                rows.push_back({server.member, server.up ? Inspector::tr("in rotation")
                                                         : Inspector::tr("out of rotation: %1").arg(server.check)});
        }
    }
    return rows;
}

} // namespace

Inspector::Inspector(QWidget *parent)
    : QWidget(parent),
      icon_(new StateIcon(State::Unknown, 20)),
      name_(new ElidedLabel({}, Qt::ElideMiddle)),
      chip_(new ChipLabel),
      where_(new ElidedLabel({}, Qt::ElideMiddle)),
      facts_(new FactGrid),
      lag_(new LagChart),
      pending_(new FactGrid),
      restart_(new QPushButton),
      restartNote_(mutedLabel()),
      loss_(textLabel()),
      candidates_(new FactGrid),
      failover_(new QPushButton),
      disks_(new DiskBars),
      copies_(textLabel()),
      versions_(new FactGrid),
      logs_(new QPushButton(icon(QStringLiteral("view-list-details")), tr("&Logs"))),
      terminal_(new QPushButton(icon(QStringLiteral("dialog-scripts")), tr("&SSH"))),
      files_(new QPushButton(icon(QStringLiteral("document-open")), tr("F&iles"))),
      copy_(new QPushButton(icon(QStringLiteral("edit-copy")), QString()))
{
    setAccessibleName(tr("Inspector"));
    candidates_->setFleeting();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    auto *head = new QHBoxLayout;
    head->setContentsMargins(14, 12, 14, 2);
    head->setSpacing(8);
    name_->setFont(titleFont());
    name_->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    head->addWidget(icon_);
    head->addWidget(name_);
    head->addWidget(chip_);
    head->addStretch(1);
    layout->addLayout(head);
    where_->setFont(captionFont());
    where_->setForegroundRole(QPalette::PlaceholderText);
    auto *under = new QHBoxLayout;
    under->setContentsMargins(14, 0, 14, 8);
    under->addWidget(where_);
    layout->addLayout(under);
    layout->addWidget(rule());

    auto *inside = new QWidget;
    auto *body = new QVBoxLayout(inside);
    body->setContentsMargins(0, 0, 0, 0);
    body->setSpacing(0);
    const auto add = [&](const QString &title, QWidget **frame, QLabel **label) {
        auto *box = new QWidget;
        auto *column = new QVBoxLayout(box);
        column->setContentsMargins(14, 10, 14, 10);
        column->setSpacing(6);
        QLabel *heading = boldLabel(title);
        heading->setVisible(!title.isEmpty() || label != nullptr);
        heading->setWordWrap(true);
        column->addWidget(heading);
        auto *framed = new QWidget;
        auto *stacked = new QVBoxLayout(framed);
        stacked->setContentsMargins(0, 0, 0, 0);
        stacked->setSpacing(0);
        stacked->addWidget(box);
        stacked->addWidget(rule());
        body->addWidget(framed);
        if (frame != nullptr)
            *frame = framed;
        if (label != nullptr)
            *label = heading;
        return column;
    };
    add({}, nullptr, nullptr)->addWidget(facts_);
    add(tr("Replay lag, last 30 minutes"), &lagSection_, nullptr)->addWidget(lag_);
    QVBoxLayout *pending = add({}, &pendingSection_, &pendingTitle_);
    pending->addWidget(pending_);
    auto *row = new QHBoxLayout;
    row->setSpacing(10);
    row->addWidget(restart_);
    restartNote_->setWordWrap(true);
    row->addWidget(restartNote_, 1);
    pending->addLayout(row);
    QVBoxLayout *loss = add({}, &lossSection_, &lossTitle_);
    loss->addWidget(loss_);
    loss->addWidget(candidates_);
    failover_->setProperty("tone", QStringLiteral("danger"));
    failover_->setProperty("changesHosts", true);
    failover_->setAutoDefault(false);
    loss->addWidget(failover_, 0, Qt::AlignLeft);
    QVBoxLayout *disks = add(tr("Disks"), &diskSection_, nullptr);
    disks->addWidget(disks_);
    disks->addWidget(copies_);
    copies_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    copies_->setMinimumWidth(1); // a long path must not widen all
    QVBoxLayout *more = add({}, &versionSection_, nullptr);
    auto *folded = new QWidget;
    (new QVBoxLayout(folded))->addWidget(versions_);
    folded->layout()->setContentsMargins(0, 0, 0, 0);
    more->addWidget(new Fold(tr("More"), folded), 0, Qt::AlignLeft);
    more->addWidget(folded);
    body->addStretch(1);

    layout->addWidget(scrolled(inside), 1);
    layout->addWidget(rule());
    auto *foot = new QHBoxLayout;
    foot->setContentsMargins(8, 8, 4, 8); // the row sets the width of the inspector, also in German
    foot->setSpacing(4);
    foot->addWidget(logs_);
    foot->addWidget(files_);
    foot->addWidget(terminal_);
    foot->addWidget(copy_);
    foot->addStretch(1);
    layout->addLayout(foot);

    terminal_->setToolTip(tr("Open a terminal on this host"));
    files_->setToolTip(tr("Show the configuration files on this host"));
    copy_->setToolTip(tr("Copy details"));
    copy_->setAccessibleName(tr("Copy details"));
    restart_->setProperty("changesHosts", true);
    connect(restart_, &QPushButton::clicked, this, [this] { Q_EMIT restartRequested(host_); });
    connect(failover_, &QPushButton::clicked, this, [this] { Q_EMIT failoverRequested(host_); });
    connect(logs_, &QPushButton::clicked, this, [this] { Q_EMIT logsRequested(host_); });
    connect(files_, &QPushButton::clicked, this, [this] { Q_EMIT filesRequested(host_); });
    connect(terminal_, &QPushButton::clicked, this, [this] { Q_EMIT terminalRequested(host_); });
    connect(copy_, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(asText()); });
}

void Inspector::show(const ClusterPicture &picture, const ClusterMonitor &monitor, const QString &host, qint64 now)
{
    host_ = host;
    const Host *found = monitor.project().findHost(host);
    setEnabled(found != nullptr);
    const MemberView *member = picture.member(host);
    if (found == nullptr && member == nullptr)
        return;
    showHead(picture, found != nullptr ? *found : listedHost(*member));
    showFacts(picture, monitor);
    showLag(picture, monitor, now);
    showPending(picture, monitor.host(host));
    showLoss(picture, monitor);
    diskSection_->setVisible(member != nullptr && !member->disks.empty());
    if (member != nullptr)
        disks_->setDisks(member->disks);
    const std::optional<HostFacts> &facts = monitor.host(host).facts;
    const QStringList copies = facts ? facts->oldCopies : QStringList();
    copies_->setVisible(!copies.isEmpty());
    copies_->setText(tr("Old data directories, kept until you remove them (Backups > Kept copies shows their size): %1")
                         .arg(QLatin1Char('\n') + copies.join(QLatin1Char('\n'))));
    copies_->setAccessibleName(copies_->text());
}

void Inspector::showHead(const ClusterPicture &picture, const Host &host)
{
    address_ = host.address;
    name_->setText(host.name);
    const MemberView *member = picture.member(host.name);
    State state = State::Unknown;
    Chip chip = balancerChip(tr("Load balancer"));
    Age age;
    if (member != nullptr) {
        state = member->state;
        chip = member->chip;
        age = member->age;
    } else if (host.roles == std::set{Role::Backup}) {
        chip = {tr("Backup host"), Tone::Neutral, std::nullopt, Glyph::Repository};
        state = picture.repository.state;
    } else if (!host.has(Role::Haproxy)) {
        chip = etcdChip(tr("etcd"));
        for (const EtcdVoter &voter : picture.etcd.voters) {
            if (voter.name == host.name)
                state = voter.state;
        }
    }
    for (const BalancerView &balancer : picture.balancers) {
        if (balancer.name == host.name) {
            state = balancer.overallState();
            age = balancer.age;
        }
    }
    icon_->setState(state);
    chip_->setChip(chip);
    chip_->setMinimumWidth(chip_->sizeHint().width());
    where_->setText(age.warning().isEmpty() ? host.address
                                            : QStringLiteral("%1 · %2").arg(host.address, age.warning()));
}

void Inspector::showFacts(const ClusterPicture &picture, const ClusterMonitor &monitor)
{
    const MonitoredHost &seen = monitor.host(host_);
    std::vector<FactRow> rows = balancerRows(host_, picture);
    std::vector<FactRow> versions;
    if (const MemberView *member = picture.member(host_); member != nullptr) {
        const MemberDetail detail = seen.facts ? memberDetail(*seen.facts, host_) : MemberDetail{};
        const std::vector<FactRow> own = memberRows(*member, picture);
        rows.insert(rows.begin(), own.begin(), own.end());
        if (member->leads && seen.facts && seen.facts->live)
            rows.push_back(slotRow(seen.facts->live->risks.replicationSlots));
        versions = programRows(detail);
        versions.push_back({tr("Failover timing"), titleOf(presetOf(monitor.status().patroni))});
        versions.push_back({tr("Replication"), replicationModeText(monitor.status().patroni)});
    }
    for (const EtcdVoter &voter : picture.etcd.voters) {
        if (voter.name == host_)
            (rows.empty() ? rows : versions).push_back({tr("etcd"), voter.text});
    }
    const std::vector<CertificateStatus> &certificates = monitor.status().certificates;
    if (const auto first = std::ranges::find(certificates, host_, &CertificateStatus::host);
        first != certificates.end())
        versions.push_back({tr("Certificate"), tr("expires %1").arg(momentText(first->until))});
    if (seen.error)
        rows.push_back({tr("SSH"), seen.error->what});
    if (seen.facts) {
        versions.push_back({tr("System"), seen.facts->os.prettyName});
        versions.push_back(
            {tr("Clock"),
             tr("%1 s relative to this computer")
                 .arg(QStringLiteral("%1%2")
                          .arg(seen.facts->clockSkew < 0 ? QStringLiteral("−") : QStringLiteral("+"))
                          .arg(fractionText(static_cast<double>(std::abs(seen.facts->clockSkew)) / 1000, 2)))});
    }
    facts_->setRows(rows);
    versions_->setRows(versions);
    versionSection_->setVisible(!versions.empty());
}

void Inspector::showLag(const ClusterPicture &picture, const ClusterMonitor &monitor, qint64 now)
{
    const MemberView *member = picture.member(host_);
    lagSection_->setVisible(member != nullptr && !member->leads);
    if (member != nullptr)
        lag_->setHistory(monitor.lagHistory(host_), monitor.status().lagLimit, now);
}

void Inspector::showPending(const ClusterPicture &picture, const MonitoredHost &seen)
{
    const MemberView *member = picture.member(host_);
    pendingSection_->setVisible(member != nullptr && member->pendingRestart);
    if (member == nullptr || !member->pendingRestart)
        return;
    std::vector<FactRow> rows;
    if (seen.facts) {
        for (const PendingSetting &setting : memberDetail(*seen.facts, host_).pending)
            rows.push_back({setting.name, QStringLiteral("%1 → %2").arg(setting.from, setting.to), true});
    }
    pendingTitle_->setText(rows.empty()
                               ? tr("Restart pending")
                               : tr("Restart pending for %n setting(s)", nullptr, static_cast<int>(rows.size())));
    pending_->setRows(rows);
    if (std::ranges::count(picture.members, true, &MemberView::pendingRestart) > 1) {
        restart_->setText(tr("Rolling restart…"));
        restartNote_->setText(tr("one member at a time"));
        return;
    }
    restart_->setText(tr("&Restart %1…").arg(host_.size() > 18 ? tr("member") : host_));
    restartNote_->setText(member->leads ? tr("writes stop during the restart") : tr("this member only, no failover"));
}

void Inspector::showLoss(const ClusterPicture &picture, const ClusterMonitor &monitor)
{
    const MemberView *member = picture.member(host_);
    const bool known = !picture.waiting && !monitor.host(host_).isLost() && (member == nullptr || member->inProject);
    const bool couldLead = member != nullptr && picture.leader.isEmpty() && member->runs && member->listed;
    lossSection_->setVisible((known && !picture.leader.isEmpty()) || couldLead);
    failover_->setVisible(couldLead);
    if (couldLead) {
        loss_->show();
        lossTitle_->setText(tr("If %1 is promoted").arg(host_));
        loss_->setText(promotionLossText(picture.member(monitor.lastLeader()), *member));
        failover_->setText(tr("Fail over to %1…").arg(host_.size() > 18 ? tr("member") : host_));
        candidates_->setRows({});
        return;
    }
    const HostLoss loss = ifHostDies(monitor.project(), monitor.status(), host_);
    lossTitle_->setText(tr("If %1 fails now").arg(host_));
    QString sentence = loss.sentence.section(QStringLiteral(": "), 1);
    const bool beginsWithName = monitor.project().findHost(sentence.section(QLatin1Char(' '), 0, 0)) != nullptr;
    if (!sentence.isEmpty() && !beginsWithName)
        sentence[0] = sentence[0].toUpper();
    loss_->setText(sentence);
    loss_->setVisible(loss.sentence != picture.whatIf || loss.candidates.empty()); // the banner has it
    std::vector<FactRow> rows;
    for (const CandidateVerdict &candidate : loss.candidates)
        rows.push_back(
            {candidate.member, candidate.can() ? tr("can be promoted") : tr("not eligible: %1").arg(candidate.reason)});
    candidates_->setRows(rows);
}

void Inspector::setAllowed(bool restart, bool failover)
{
    restart_->setEnabled(restart);
    failover_->setEnabled(failover);
}

QString Inspector::asText() const
{
    QStringList lines{host_, chip_->chip().text, where_->text()};
    for (const QLabel *label : findChildren<QLabel *>()) {
        if (label->isVisibleTo(versions_->isAncestorOf(label) ? static_cast<const QWidget *>(versions_) : this)
            && label->accessibleName().contains(QLatin1String(": ")))
            lines << label->accessibleName();
    }
    return lines.join(QLatin1Char('\n'));
}

} // namespace howdah::ui
