#include "ui/wizard/backups/restore_test_fields.h"

#include "ui/document/field_bindings.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/forms/form_page.h"
#include "ui/wizard/backups/schedule_field.h"

#include <QCoreApplication>

namespace howdah::ui {

namespace {

struct RestoreTestText {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::RestoreTestFields)
};

QString restoreTestKey(const char *name)
{
    return QStringLiteral("backup.test.") + QLatin1String(name);
}

QSpinBox *minutesField(int minimum)
{
    auto *field = new QSpinBox;
    field->setRange(minimum, 100'000);
    field->setSuffix(RestoreTestText::tr(" min"));
    field->setMaximumWidth(160);
    return field;
}

} // namespace

void addRestoreTestFields(FormPage &page, FieldBindings &bindings)
{
    Form *form = page.advanced(RestoreTestText::tr("Restore tests"));
    const QString step = RestoreTestText::tr("Change the restore test");

    auto *schedule = new ScheduleField;
    form->addField(restoreTestKey("schedule"), RestoreTestText::tr("Restore test"), schedule,
                   RestoreTestText::tr("Restores the newest backup on one member, checks it, and removes it."));
    bindings.follow(schedule,
                    [schedule](const Project &project) { schedule->setOnCalendar(project.backup.test.schedule); });
    QObject::connect(schedule, &ScheduleField::edited, &bindings, [schedule, step, &bindings](const QString &text) {
        bindings.edit(schedule, step, restoreTestKey("schedule"),
                      [&](Project &project) { project.backup.test.schedule = text; });
    });

    auto *host = new QLineEdit;
    host->setPlaceholderText(RestoreTestText::tr("Any member, preferably a replica"));
    form->addField(restoreTestKey("host"), RestoreTestText::tr("Test host"), host);
    bindings.bind(
        host, restoreTestKey("host"), step, [](auto &project) -> auto & { return project.backup.test.host; });

    auto *directory = new QLineEdit;
    directory->setPlaceholderText(RestoreTestText::tr("Next to the data directory"));
    form->addField(restoreTestKey("directory"), RestoreTestText::tr("Test directory"), directory,
                   RestoreTestText::tr("An existing directory on another disk, for the restored data."));
    bindings.bind(
        directory, restoreTestKey("directory"), step,
        [](auto &project) -> auto & { return project.backup.test.directory; });

    QSpinBox *limit = minutesField(1);
    form->addField(restoreTestKey("time_limit_minutes"), RestoreTestText::tr("Time limit"), limit,
                   RestoreTestText::tr("After it, a test replays no further WAL and ends its checks."));
    bindings.bind(
        limit, restoreTestKey("time_limit_minutes"), step,
        [](auto &project) -> auto & { return project.backup.test.timeLimitMinutes; });

    const QString objectiveKey = QStringLiteral("backup.restore_objective_minutes");
    QSpinBox *objective = minutesField(0);
    objective->setSpecialValueText(RestoreTestText::tr("None"));
    form->addField(objectiveKey, RestoreTestText::tr("Restore objective"), objective,
                   RestoreTestText::tr("An alert is raised when a restore would take longer, at the tested rates."));
    bindings.bind(
        objective, objectiveKey, RestoreTestText::tr("Change the restore objective"),
        [](auto &project) -> auto & { return project.backup.restoreObjectiveMinutes; });

    auto *sql = new QPlainTextEdit;
    sql->setFont(codeFont());
    sql->setTabChangesFocus(true);
    sql->setFixedHeight(5 * sql->fontMetrics().lineSpacing());
    sql->setPlaceholderText(QStringLiteral("DO $$ BEGIN ASSERT EXISTS (SELECT FROM orders); END $$"));
    form->addField(restoreTestKey("sql"), RestoreTestText::tr("Test SQL"), sql,
                   RestoreTestText::tr("Optional. Runs on the restored data; an error fails the test."));
    bindings.bind(
        sql, restoreTestKey("sql"), step, [](auto &project) -> auto & { return project.backup.test.sql; });

    auto *database = new QLineEdit;
    form->addField(restoreTestKey("database"), RestoreTestText::tr("Test database"), database,
                   RestoreTestText::tr("The database in which the SQL runs."));
    bindings.bind(
        database, restoreTestKey("database"), step,
        [](auto &project) -> auto & { return project.backup.test.database; });
}

} // namespace howdah::ui
