#include "core/project/availability/effective_patroni.h"
#include "core/project/availability/expected_failover.h"
#include "core/project/availability/patroni_keys.h"
#include "ui/widgets/forms/size_field.h"
#include "ui/wizard/postgres/postgres_page.h"
#include "ui/wizard/postgres/sections.h"

#include <QSignalBlocker>

namespace howdah::ui {

namespace {

QSpinBox *secondsField()
{
    auto *box = new QSpinBox;
    box->setRange(0, 86400); // what is too short is shown as it is, with the reason below it
    box->setSuffix(PostgresPage::tr(" s"));
    box->setMaximumWidth(110);
    return box;
}

/// The box shows the effective value. An optional one is "unmanaged" at the box's minimum.
template <typename Value>
void bindNumber(QSpinBox *box, const QString &field, const QString &step, Value PatroniSettings::*value,
                FieldBindings &bindings)
{
    constexpr bool isOptional = !std::is_same_v<Value, int>;
    if constexpr (isOptional) {
        box->setSpecialValueText(PostgresPage::tr("Not managed"));
        box->setMaximumWidth(170);
    }
    const bool isTime = field != u"patroni.synchronous_node_count";
    bindings.follow(box, [=](const Project &project) {
        const QSignalBlocker quiet(box);
        const PatroniSettings shown = isTime ? effectivePatroni(project) : project.patroni;
        box->setValue(std::optional<int>(shown.*value).value_or(box->minimum()));
    });
    QObject::connect(box, &QSpinBox::valueChanged, &bindings, [=, &bindings](int number) {
        bindings.edit(box, step, field, [=](Project &project) {
            if (isTime)
                fixTiming(project);
            project.patroni.*value = number;
            if constexpr (isOptional) {
                if (number == box->minimum())
                    (project.patroni.*value).reset();
            }
        });
    });
}

void addCrashFields(Form *form, FieldBindings &bindings)
{
    QSpinBox *start = secondsField();
    start->setMinimum(-1);
    form->addField(QStringLiteral("patroni.primary_start_timeout"), PostgresPage::tr("Start timeout"), start,
                   PostgresPage::tr("primary_start_timeout: how long a crashed leader may take to restart before a "
                                    "failover. Patroni’s default is 300 s."));
    bindNumber(start, QStringLiteral("patroni.primary_start_timeout"), PostgresPage::tr("Change primary_start_timeout"),
               &PatroniSettings::primaryStartTimeout, bindings);

    auto *failsafe = new QComboBox;
    failsafe->addItem(PostgresPage::tr("Not managed"), static_cast<int>(FailsafeMode::Unmanaged));
    failsafe->addItem(PostgresPage::tr("On"), static_cast<int>(FailsafeMode::On));
    failsafe->addItem(PostgresPage::tr("Off"), static_cast<int>(FailsafeMode::Off));
    failsafe->setMaximumWidth(170);
    form->addField(
        QStringLiteral("patroni.failsafe_mode"), PostgresPage::tr("Failsafe mode"), failsafe,
        PostgresPage::tr("Without etcd, the leader keeps accepting writes while it can reach every member."));
    bindings.bind(
        failsafe, QStringLiteral("patroni.failsafe_mode"), PostgresPage::tr("Change failsafe_mode"),
        [](auto &project) -> auto & { return project.patroni.failsafeMode; });
}

void addSelfFencingField(Form *form, FieldBindings &bindings)
{
    auto *fencing = new QCheckBox(PostgresPage::tr("Fail over if the leader hangs"));
    form->addField(QStringLiteral("patroni.self_fencing"), PostgresPage::tr("Self-fencing"), fencing);
    bindings.bind(
        fencing, QStringLiteral("patroni.self_fencing"), PostgresPage::tr("Change self-fencing"),
        [](auto &project) -> auto & { return project.patroni.selfFencing; });
}

void addStandbyFields(Form *form, FieldBindings &bindings)
{
    auto *count = new QSpinBox;
    count->setRange(0, 99);
    form->addField(
        QStringLiteral("patroni.synchronous_node_count"), PostgresPage::tr("Synchronous standbys"), count,
        PostgresPage::tr("In synchronous mode: how many replicas confirm a commit. Patroni’s default is 1."));
    bindNumber(count, QStringLiteral("patroni.synchronous_node_count"),
               PostgresPage::tr("Change synchronous_node_count"), &PatroniSettings::synchronousNodeCount, bindings);

    auto *quorum = new QComboBox;
    quorum->addItem(PostgresPage::tr("Automatic"), static_cast<int>(QuorumCommit::Automatic));
    quorum->addItem(PostgresPage::tr("On"), static_cast<int>(QuorumCommit::On));
    quorum->addItem(PostgresPage::tr("Off"), static_cast<int>(QuorumCommit::Off));
    quorum->setMaximumWidth(170);
    form->addField(QStringLiteral("patroni.quorum_commit"), PostgresPage::tr("Quorum commit"), quorum,
                   PostgresPage::tr("The fastest replicas confirm a commit. Requires Patroni %1 or later.")
                       .arg(oldestPatroniForQuorumCommit().toString()));
    bindings.bind(
        quorum, QStringLiteral("patroni.quorum_commit"), PostgresPage::tr("Change quorum commit"),
        [](auto &project) -> auto & { return project.patroni.quorumCommit; });

    // A file can set them without synchronous mode; they must then be editable.
    bindings.follow([count, quorum](const Project &project) {
        const bool isSynchronous = project.patroni.synchronousMode != SynchronousMode::Off;
        count->setEnabled(isSynchronous || project.patroni.synchronousNodeCount.has_value());
        quorum->setEnabled(isSynchronous || project.patroni.quorumCommit == QuorumCommit::On);
    });
}

QString presetChoiceText(FailoverPreset preset)
{
    PatroniSettings patroni;
    applyPreset(preset, patroni);
    const ExpectedFailover expected = expectedFailover(patroni);
    const QString pattern = preset == FailoverPreset::Fast ? PostgresPage::tr("%1: %2 to %3 s, for reliable networks")
                            : preset == FailoverPreset::Patient ? PostgresPage::tr("%1: %2 to %3 s, for slow networks")
                                                                : PostgresPage::tr("%1: %2 to %3 s");
    return pattern.arg(titleOf(preset)).arg(expected.hostLossFrom).arg(expected.hostLossTo);
}

} // namespace

void addSynchronousModeField(Form *form, FieldBindings &bindings)
{
    auto *mode = new QComboBox;
    mode->addItem(PostgresPage::tr("Off: the leader does not wait for replicas"),
                  static_cast<int>(SynchronousMode::Off));
    mode->addItem(PostgresPage::tr("On: commits wait for a replica, if available"),
                  static_cast<int>(SynchronousMode::On));
    mode->addItem(PostgresPage::tr("Strict: no writes without a replica"), static_cast<int>(SynchronousMode::Strict));
    form->addField(QStringLiteral("patroni.synchronous_mode"), PostgresPage::tr("S&ynchronous mode"), mode);
    bindings.follow(mode, [mode](const Project &project) {
        mode->setCurrentIndex(mode->findData(static_cast<int>(project.patroni.synchronousMode)));
    });
    QObject::connect(mode, &QComboBox::activated, &bindings, [mode, &bindings] {
        const auto chosen = static_cast<SynchronousMode>(mode->currentData().toInt());
        bindings.edit(mode, PostgresPage::tr("Change the synchronous mode"), QStringLiteral("patroni.synchronous_mode"),
                      [chosen](Project &project) { setSynchronousMode(chosen, project.patroni); });
    });
}

void addFailoverPresetField(Form *form, FormPage &page, FieldBindings &bindings)
{
    auto *presets = new QComboBox;
    presets->addItem(PostgresPage::tr("Automatic: fast if replication is synchronous"),
                     static_cast<int>(FailoverPreset::Automatic));
    for (const FailoverPreset preset : {FailoverPreset::Fast, FailoverPreset::Normal, FailoverPreset::Patient})
        presets->addItem(presetChoiceText(preset), static_cast<int>(preset));
    presets->addItem(titleOf(FailoverPreset::None), static_cast<int>(FailoverPreset::None));
    form->addField(QStringLiteral("patroni.failover_preset"), PostgresPage::tr("Failover t&iming"), presets);
    bindings.follow(presets, [presets](const Project &project) {
        presets->setCurrentIndex(presets->findData(static_cast<int>(presetOf(project.patroni))));
    });
    QObject::connect(presets, &QComboBox::activated, &bindings, [presets, &page, &bindings] {
        const auto chosen = static_cast<FailoverPreset>(presets->currentData().toInt());
        if (chosen == FailoverPreset::None) // the values stay as they are, ready for editing
            page.reveal(QStringLiteral("patroni.ttl"));
        else
            bindings.edit(presets, PostgresPage::tr("Change the failover timing"),
                          QStringLiteral("patroni.failover_preset"),
                          [chosen](Project &project) { applyPreset(chosen, project.patroni); });
    });
}

void addFailoverFields(Form *form, FieldBindings &bindings)
{
    auto *lag = new SizeField;
    form->addField(
        QStringLiteral("patroni.maximum_lag_on_failover"), PostgresPage::tr("Maximum lag on failover"), lag,
        PostgresPage::tr(
            "A replica with more lag is not promoted automatically. In synchronous mode, 1 MiB sets no limit."));
    bindings.bind(
        lag, QStringLiteral("patroni.maximum_lag_on_failover"), PostgresPage::tr("Change the maximum lag"),
        [](auto &project) -> auto & { return project.patroni.maximumLagOnFailover; });

    QSpinBox *ttl = secondsField();
    form->addField(QStringLiteral("patroni.ttl"), PostgresPage::tr("Leader lock TTL"), ttl,
                   PostgresPage::tr("ttl: the leader lock expires if it is not renewed within this time."));
    bindNumber(ttl, QStringLiteral("patroni.ttl"), PostgresPage::tr("Change ttl"), &PatroniSettings::ttl, bindings);

    QSpinBox *loop = secondsField();
    form->addField(QStringLiteral("patroni.loop_wait"), PostgresPage::tr("Loop interval"), loop,
                   PostgresPage::tr("loop_wait: how often the leader renews its lock."));
    bindNumber(loop, QStringLiteral("patroni.loop_wait"), PostgresPage::tr("Change loop_wait"),
               &PatroniSettings::loopWait, bindings);

    QSpinBox *retry = secondsField();
    form->addField(QStringLiteral("patroni.retry_timeout"), PostgresPage::tr("Retry timeout"), retry,
                   PostgresPage::tr("retry_timeout: shorter etcd or network outages do not demote the leader."));
    bindNumber(retry, QStringLiteral("patroni.retry_timeout"), PostgresPage::tr("Change retry_timeout"),
               &PatroniSettings::retryTimeout, bindings);

    addCrashFields(form, bindings);
    addSelfFencingField(form, bindings);
    addStandbyFields(form, bindings);
}

} // namespace howdah::ui
