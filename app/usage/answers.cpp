#include "app/usage/usage.h"

#include <QCoreApplication>

#include <cstdio>

namespace howdah::usage {

bool answers(const Command &program, const Names &names)
{
    const QStringList arguments = QCoreApplication::arguments();
    const QString asked = arguments.value(1);
    QString answer;
    if (asked == QLatin1String("--man"))
        answer = manualPage(program, QCoreApplication::applicationVersion(), arguments.value(2));
    else if (asked == QLatin1String("--reference"))
        answer = referencePage(program);
    else if (asked == QLatin1String("--complete"))
        answer = completions(program, arguments.mid(2), names).join(QLatin1Char('\n')) + QLatin1Char('\n');
    else
        return false;
    std::fputs(answer.toUtf8().constData(), stdout);
    return true;
}

} // namespace howdah::usage
