#include "ui/wizard/backups/large_database_fields.h"

#include "ui/document/field_bindings.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/forms/form_page.h"

#include <QCoreApplication>

namespace howdah::ui {

namespace {

struct LargeDatabaseText {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::LargeDatabaseFields)
};

QMap<QString, QString> backupOptionsIn(const QString &text)
{
    QMap<QString, QString> options;
    for (const QString &line : FieldBindings::linesOf(text))
        options.insert(line.section(u'=', 0, 0).trimmed(), line.section(u'=', 1).trimmed());
    return options;
}

QString backupOptionsText(const Project &project)
{
    QStringList lines;
    for (auto it = project.backup.options.begin(); it != project.backup.options.end(); ++it)
        lines << it.key() + u'=' + it.value();
    return lines.join(u'\n');
}

} // namespace

void addLargeDatabaseFields(FormPage &page, FieldBindings &bindings)
{
    Form *form = page.advanced(LargeDatabaseText::tr("Large databases"));

    const QString replicaKey = QStringLiteral("backup.from_replica");
    auto *replica = new QCheckBox(LargeDatabaseText::tr("Back up from a replica"));
    form->addField(replicaKey, LargeDatabaseText::tr("Source"), replica,
                   LargeDatabaseText::tr("A replica reads and compresses the files. Without one, the leader does."));
    bindings.bind(
        replica, replicaKey, LargeDatabaseText::tr("Change the source of backups"),
        [](auto &project) -> auto & { return project.backup.fromReplica; });

    const QString optionsKey = QStringLiteral("backup.options");
    auto *options = new QPlainTextEdit;
    options->setFont(codeFont());
    options->setTabChangesFocus(true);
    options->setFixedHeight(5 * options->fontMetrics().lineSpacing());
    options->setPlaceholderText(QStringLiteral("compress-level=6\nrestore.process-max=32"));
    form->addField(optionsKey, LargeDatabaseText::tr("pgBackRest options"), options,
                   LargeDatabaseText::tr("One on each line. A command and a dot before it limit it to that command."));
    bindings.bindText(
        options, optionsKey, LargeDatabaseText::tr("Change the pgBackRest options"), backupOptionsText,
        [](Project &project, const QString &text) { project.backup.options = backupOptionsIn(text); },
        [](const QString &typed, const QString &value) { return backupOptionsIn(typed) == backupOptionsIn(value); });
}

} // namespace howdah::ui
