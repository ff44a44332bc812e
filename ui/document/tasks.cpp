#include "ui/document/tasks.h"

#include <QCoreApplication>
#include <QDialog>
#include <QPushButton>
#include <QRegularExpression>

#include <algorithm>

namespace howdah::ui {

namespace {

struct KnownTask {
    const char *command;
    const char *title;
};

constexpr KnownTask knownTasks[] = {
    {"activity", QT_TRANSLATE_NOOP("howdah::ui::Task", "Activity")},
    {"backup", QT_TRANSLATE_NOOP("howdah::ui::Task", "Back up now")},
    {"certificates", QT_TRANSLATE_NOOP("howdah::ui::Task", "Server certificates")},
    {"check", QT_TRANSLATE_NOOP("howdah::ui::Task", "Review")},
    {"config", QT_TRANSLATE_NOOP("howdah::ui::Task", "Edit Patroni configuration")},
    {"connect", QT_TRANSLATE_NOOP("howdah::ui::Task", "Connect")},
    {"copies", QT_TRANSLATE_NOOP("howdah::ui::Task", "Kept copies")},
    {"decommission", QT_TRANSLATE_NOOP("howdah::ui::Task", "Decommission cluster")},
    {"deploy", QT_TRANSLATE_NOOP("howdah::ui::Task", "Review")},
    {"deploy --peer", QT_TRANSLATE_NOOP("howdah::ui::Task", "Update both sites")},
    {"failover", QT_TRANSLATE_NOOP("howdah::ui::Task", "Failover")},
    {"give-back", QT_TRANSLATE_NOOP("howdah::ui::Task", "Undo adoption")},
    {"logs", QT_TRANSLATE_NOOP("howdah::ui::Task", "Logs")},
    {"migrate", QT_TRANSLATE_NOOP("howdah::ui::Task", "Migrate databases")},
    {"ping", QT_TRANSLATE_NOOP("howdah::ui::Task", "Log in again")},
    {"plan", QT_TRANSLATE_NOOP("howdah::ui::Task", "Review")},
    {"pull", QT_TRANSLATE_NOOP("howdah::ui::Task", "Update project from the cluster")},
    {"recover", QT_TRANSLATE_NOOP("howdah::ui::Task", "Recover")},
    {"reinit", QT_TRANSLATE_NOOP("howdah::ui::Task", "Reinitialize")},
    {"release-slots", QT_TRANSLATE_NOOP("howdah::ui::Task", "Release slot")},
    {"remove", QT_TRANSLATE_NOOP("howdah::ui::Task", "Remove host")},
    {"renew", QT_TRANSLATE_NOOP("howdah::ui::Task", "Renew certificates")},
    {"renew --authority", QT_TRANSLATE_NOOP("howdah::ui::Task", "Rotate the CA")},
    {"restart", QT_TRANSLATE_NOOP("howdah::ui::Task", "Restart")},
    {"restart --role", QT_TRANSLATE_NOOP("howdah::ui::Task", "Rolling restart")},
    {"restore", QT_TRANSLATE_NOOP("howdah::ui::Task", "Point-in-time recovery")},
    {"resume", QT_TRANSLATE_NOOP("howdah::ui::Task", "Resume failover")},
    {"rotate", QT_TRANSLATE_NOOP("howdah::ui::Task", "Rotate passwords")},
    {"site add", QT_TRANSLATE_NOOP("howdah::ui::Task", "Add standby site")},
    {"site promote", QT_TRANSLATE_NOOP("howdah::ui::Task", "Promote this site")},
    {"site rejoin", QT_TRANSLATE_NOOP("howdah::ui::Task", "Rebuild the standby site")},
    {"site withdraw", QT_TRANSLATE_NOOP("howdah::ui::Task", "Withdraw the promotion")},
    {"site release", QT_TRANSLATE_NOOP("howdah::ui::Task", "Release this site")},
    {"site switch", QT_TRANSLATE_NOOP("howdah::ui::Task", "Switch sites")},
    {"start", QT_TRANSLATE_NOOP("howdah::ui::Task", "Start service")},
    {"status", QT_TRANSLATE_NOOP("howdah::ui::Task", "Monitor")},
    {"stop", QT_TRANSLATE_NOOP("howdah::ui::Task", "Stop service")},
    {"switchover", QT_TRANSLATE_NOOP("howdah::ui::Task", "Switchover")},
    {"switchover --cancel", QT_TRANSLATE_NOOP("howdah::ui::Task", "Cancel switchover")},
    {"update", QT_TRANSLATE_NOOP("howdah::ui::Task", "Update packages")},
    {"upgrade", QT_TRANSLATE_NOOP("howdah::ui::Task", "Major upgrade")},
    {"users", QT_TRANSLATE_NOOP("howdah::ui::Task", "Databases and users")},
};

struct Mention {
    Task task;
    qsizetype start = 0;
    qsizetype end = 0;
};

/// A subject is recognized only after "PROJECT", because any other word may belong to the sentence.
std::vector<Mention> mentionsIn(const QString &text)
{
    static const QRegularExpression command(QStringLiteral(
        R"(howdahctl (?:(?<command>activity|failover|logs|reinit|release-slots|remove|restart|rotate|start|stop))"
        R"( PROJECT (?:--typed )?(?!--|HOST|MEMBER)(?<subject>[\w/-]+(?:\.[\w/-]+)*)(?: patroni)?|(?<other>[a-z][a-z-]+)))"
        R"((?<options>(?: (?:PROJECT(?: (?:start|cutover|abort|add|switch|promote|release|rejoin|withdraw)\b)?|HOST|MEMBER|--(?:candidate|type|role|repo|of|to|timeline|terminate|ca|request|peer) [\w-]+(?:\.[\w-]+)*|--[a-z-]+))*))"));
    std::vector<Mention> mentions;
    for (QRegularExpressionMatchIterator it = command.globalMatch(text); it.hasNext();) {
        const QRegularExpressionMatch match = it.next();
        const QStringList words =
            (match.captured(u"command") + match.captured(u"other") + match.captured(u"options")).split(u' ');
        const KnownTask *found = nullptr;
        for (const KnownTask &known : knownTasks) { // an entry with an option follows the plain one
            const QStringList wanted = QString::fromLatin1(known.command).split(u' ');
            if (wanted.first() == words.first() && words.contains(wanted.last()))
                found = &known;
        }
        if (found != nullptr && !words.contains(u"--nagios"))
            mentions.push_back(
                {{QLatin1String(found->command), QCoreApplication::translate("howdah::ui::Task", found->title),
                  match.captured(u"subject")},
                 match.capturedStart(),
                 match.capturedEnd()});
    }
    return mentions;
}

struct TaskWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::Task)
};

} // namespace

std::vector<Task> tasksIn(const QString &text)
{
    std::vector<Task> tasks;
    for (const Mention &mention : mentionsIn(text)) {
        if (std::ranges::find(tasks, mention.task.title, &Task::title) == tasks.end())
            tasks.push_back(mention.task);
    }
    return tasks;
}

QString withTaskNames(const QString &text)
{
    QString shown;
    qsizetype done = 0;
    for (const auto &[task, start, end] : mentionsIn(text)) {
        shown += text.mid(done, start - done) + TaskWords::tr("“%1”").arg(task.title);
        if (!task.subject.isEmpty())
            shown += QStringLiteral(" (%1)").arg(task.subject);
        done = end;
    }
    return shown + text.mid(done);
}

QEvent::Type TaskEvent::registeredType()
{
    static const auto type = static_cast<Type>(registerEventType());
    return type;
}

void requestTask(QWidget &from, const Task &task)
{
    QWidget *top = from.window();
    while (top->parentWidget() != nullptr) {
        QWidget *parent = top->parentWidget()->window();
        if (auto *dialog = qobject_cast<QDialog *>(top))
            dialog->reject();
        top = parent;
    }
    QCoreApplication::postEvent(top, new TaskEvent(task));
}

void offerTask(QPushButton &button, const Task &task)
{
    button.setAutoDefault(false);
    QObject::connect(&button, &QPushButton::clicked, &button, [&button, task] { requestTask(button, task); });
}

} // namespace howdah::ui
