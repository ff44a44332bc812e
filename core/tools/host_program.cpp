#include "core/tools/host_program.h"

#include "core/tools/host_script.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace howdah {

QStringList hostProgramArguments(const char *module, const QJsonObject &order)
{
    static const QRegularExpression import(QStringLiteral(R"(^from howdah\.(\S+) import )"),
                                           QRegularExpression::MultilineOption);
    QStringList modules{QLatin1String(module), QStringLiteral("__main__")};
    QString sources;
    for (qsizetype next = 0; next < modules.size(); ++next) {
        const QString path = QStringLiteral("howdah/%1.py").arg(QString(modules[next]).replace(u'.', u'/'));
        const QString text = hostScript(qPrintable(path));
        sources += QStringLiteral("#### %1\n%2").arg(path, text);
        for (const QRegularExpressionMatch &match : import.globalMatch(text)) {
            if (!modules.contains(match.captured(1)))
                modules << match.captured(1);
        }
    }
    return {sources, modules.first(), QString::fromUtf8(QJsonDocument(order).toJson(QJsonDocument::Compact))};
}

Command hostProgram(const char *module, const QJsonObject &order)
{
    return Command::script(hostScript("run_program.sh"), hostProgramArguments(module, order));
}

} // namespace howdah
