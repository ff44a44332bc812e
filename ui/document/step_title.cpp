#include "ui/document/step_title.h"

#include <QCoreApplication>

namespace howdah::ui {

namespace {

constexpr const char *titles[] = {
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Upgrade the operating system"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Reboot if the upgrade asks for it"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Install packages"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Synchronize the clock"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Prepare disks"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Open the firewall for the cluster"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Configure and start etcd"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Wait for etcd's quorum"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Take voters off etcd's list"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Add a voter to etcd"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Give the new voter its vote"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Stop etcd"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Let nobody in with a certificate that was replaced"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Bring back the newest backup"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Lay down Patroni's configuration"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Keep other servers off PostgreSQL's port"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Set the passwords of roles"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Restart PostgreSQL for new libraries"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Take back what ALTER SYSTEM has set"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Look at the server that is there"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Take over PostgreSQL"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Configure Patroni"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Start Patroni"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Start Patroni as leader"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Start Patroni as replica"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Finish the interrupted bootstrap"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Make sure that Patroni's roles are there"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Create databases and extensions"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Create databases and extensions if this member leads"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Set PostgreSQL's parameters and access rules"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Set the dynamic configuration"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Create the backup stanza"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Create the backup stanza and check archiving"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Make the first full backup"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Schedule backups"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Schedule no backups"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Configure and start HAProxy"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Ask the package sources"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Update the host"),
    QT_TRANSLATE_NOOP("howdah::StepTitle", "Update the databases' extensions"),
};

} // namespace

QString stepTitle(const QString &title)
{
    return QCoreApplication::translate("howdah::StepTitle", title.toUtf8().constData());
}

QString withStepTitle(const QString &sentence)
{
    QString longest;
    for (const QString &title : knownStepTitles()) {
        if (sentence.startsWith(title) && title.size() > longest.size())
            longest = title;
    }
    return longest.isEmpty() ? sentence : stepTitle(longest) + sentence.mid(longest.size());
}

QStringList knownStepTitles()
{
    QStringList known;
    for (const char *title : titles)
        known << QString::fromUtf8(title);
    return known;
}

} // namespace howdah::ui
