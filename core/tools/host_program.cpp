#include "core/tools/host_program.h"

#include "core/tools/host_script.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace howdah {

namespace {

/// For load_package.py: these modules, and all that they import. Linux limits an argument to 128 KiB, so there can be several.
QStringList sourcesWithImports(QStringList modules)
{
    static const QRegularExpression import(QStringLiteral(R"(^from howdah\.(\S+) import )"),
                                           QRegularExpression::MultilineOption);
    QStringList sources;
    for (qsizetype next = 0; next < modules.size(); ++next) {
        const QString path = QStringLiteral("howdah/%1.py").arg(QString(modules[next]).replace(u'.', u'/'));
        const QString text = hostScript(qPrintable(path));
        if (sources.isEmpty() || sources.last().size() + text.size() > 120'000)
            sources.emplace_back();
        sources.last() += QStringLiteral("#### %1\n%2").arg(path, text);
        for (const QRegularExpressionMatch &match : import.globalMatch(text)) {
            if (!modules.contains(match.captured(1)))
                modules << match.captured(1);
        }
    }
    return sources;
}

} // namespace

QStringList hostProgramArguments(const char *module, const QJsonObject &order)
{
    return sourcesWithImports({QLatin1String(module), QStringLiteral("__main__")})
           << QLatin1String(module) << QString::fromUtf8(QJsonDocument(order).toJson(QJsonDocument::Compact));
}

QString hostProgramFile(const QStringList &modules)
{
    return QStringLiteral("import sys\n\nsys.argv.insert(2, r'''\n%1''')\n\n%2")
        .arg(sourcesWithImports(modules).join(QString()), hostScript("load_package.py"));
}

Command hostProgram(const char *module, const QJsonObject &order)
{
    return Command::script(hostScript("run_program.sh"), hostProgramArguments(module, order));
}

} // namespace howdah
