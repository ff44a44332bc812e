#include "core/import/import_faults.h"

#include "core/import/import_text.h"
#include "core/project/file/yaml_parser.h"

namespace howdah::importing {

void ImportFaults::add(const QString &file, YamlPosition position, const QString &what, const QString &hint)
{
    if (answer_ == Answer::LeaveOut) {
        const QString note =
            ImportText::tr("%1:%2: %3; the value was not imported.").arg(file).arg(position.line).arg(what);
        if (!notes_.contains(note) && notes_.size() < 50)
            notes_ << note;
    } else if (!error_) {
        error_ = errorAt(file, position, what, hint);
    }
}

void ImportFaults::addExpression(const QString &file, YamlPosition position, const QString &name)
{
    if (answer_ == Answer::Stop)
        add(file, position, ImportText::tr("\"%1\" is a Jinja expression").arg(name),
            ImportText::tr("Howdah substitutes only simple variables. Replace the expression with its value."));
    else if (!expressions_.contains(name))
        expressions_ << name;
}

QStringList ImportFaults::notes() const
{
    QStringList all = notes_;
    if (!expressions_.isEmpty())
        all << ImportText::tr("Not imported, because only Ansible can evaluate their Jinja expressions: %1.")
                   .arg(expressions_.join(QStringLiteral(", ")));
    return all;
}

QString fewOf(const QStringList &names, qsizetype most)
{
    const QString few = names.mid(0, most).join(QStringLiteral(", "));
    return names.size() <= most ? few : ImportText::tr("%1 and %2 more").arg(few).arg(names.size() - most);
}

} // namespace howdah::importing
