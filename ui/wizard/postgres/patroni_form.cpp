#include "ui/widgets/forms/size_field.h"
#include "ui/wizard/postgres/postgres_page.h"
#include "ui/wizard/postgres/sections.h"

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
    bindings.bind(
        mode, QStringLiteral("patroni.synchronous_mode"), PostgresPage::tr("Change the synchronous mode"),
        [](auto &project) -> auto & { return project.patroni.synchronousMode; });
}

void addFailoverFields(Form *form, FieldBindings &bindings)
{
    auto *lag = new SizeField;
    form->addField(QStringLiteral("patroni.maximum_lag_on_failover"), PostgresPage::tr("Maximum lag on failover"), lag,
                   PostgresPage::tr("A replica with more lag is not promoted automatically."));
    bindings.bind(
        lag, QStringLiteral("patroni.maximum_lag_on_failover"), PostgresPage::tr("Change the maximum lag"),
        [](auto &project) -> auto & { return project.patroni.maximumLagOnFailover; });

    QSpinBox *ttl = secondsField();
    form->addField(QStringLiteral("patroni.ttl"), PostgresPage::tr("Leader lock TTL"), ttl,
                   PostgresPage::tr("ttl: the leader lock expires if it is not renewed within this time."));
    bindings.bind(
        ttl, QStringLiteral("patroni.ttl"), PostgresPage::tr("Change ttl"),
        [](auto &project) -> auto & { return project.patroni.ttl; });

    QSpinBox *loop = secondsField();
    form->addField(QStringLiteral("patroni.loop_wait"), PostgresPage::tr("Loop interval"), loop,
                   PostgresPage::tr("loop_wait: how often the leader renews its lock."));
    bindings.bind(
        loop, QStringLiteral("patroni.loop_wait"), PostgresPage::tr("Change loop_wait"),
        [](auto &project) -> auto & { return project.patroni.loopWait; });

    QSpinBox *retry = secondsField();
    form->addField(QStringLiteral("patroni.retry_timeout"), PostgresPage::tr("Retry timeout"), retry,
                   PostgresPage::tr("retry_timeout: shorter etcd or network outages do not demote the leader."));
    bindings.bind(
        retry, QStringLiteral("patroni.retry_timeout"), PostgresPage::tr("Change retry_timeout"),
        [](auto &project) -> auto & { return project.patroni.retryTimeout; });
}

} // namespace howdah::ui
