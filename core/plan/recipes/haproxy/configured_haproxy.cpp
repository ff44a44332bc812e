#include "core/plan/recipes/haproxy/configured_haproxy.h"

#include "core/project/file/file_marks.h"

#include <QRegularExpression>

namespace howdah {

QStringList configuredServers(const PlanContext &context, const Host &host)
{
    static const QRegularExpression server(QStringLiteral(R"(^\s*server (\S+) )"), QRegularExpression::MultilineOption);
    const FileFact &file = context.factsOf(host).file(context.platformOf(host).haproxyConfig);
    const QByteArray text = file.content ? file.content->reveal() : QByteArray();
    QStringList names;
    if (!text.contains(haproxyMark(context.project.cluster)))
        return names;
    const QString config = QString::fromUtf8(text);
    for (auto found = server.globalMatch(config); found.hasNext();)
        names << found.next().captured(1);
    names.removeDuplicates();
    return names;
}

} // namespace howdah
