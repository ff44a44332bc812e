#include "core/run/engine/detached_script.h"

#include "core/tools/host_script.h"

#include <QCryptographicHash>
#include <QRegularExpression>

namespace howdah {

namespace {

Command onUnit(const DetachedUnit &unit, const QString &script, const QStringList &more = {})
{
    return Command::script(script, QStringList{unit.name, unit.directory, unit.hash, unit.nonce} + more);
}

} // namespace

QString commandHash(const Command &command)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QString &word : QStringList{command.user()} + command.argv()) {
        hash.addData(word.toUtf8());
        hash.addData(QByteArray(1, '\0'));
    }
    return QString::fromLatin1(hash.result().toHex().left(16));
}

Command followCommand(const DetachedUnit &unit, const Command &command, qint64 offset)
{
    // The shell that reads this must not share its stdin with the command, hence one exec with a stdin of its own.
    const QByteArray line = QStringLiteral("exec %1 </dev/null\n").arg(command.shellWords()).toUtf8();
    return onUnit(unit, hostScript("follow_detached.sh"),
                  {QString::number(offset), QString::number(command.limit().count()), command.user(),
                   QString::number(line.size())})
        .withInput(line);
}

Command restOfLogCommand(const DetachedUnit &unit, qint64 offset)
{
    return Command::script(QStringLiteral("tail -c \"+$1\" \"$2/$3.log\""),
                           {QString::number(offset + 1), unit.directory, unit.name});
}

Command collectCommand(const DetachedUnit &unit)
{
    return onUnit(unit, hostScript("collect_detached.sh"));
}

Command endCommand(const DetachedUnit &unit)
{
    return onUnit(unit, hostScript("stop_detached.sh"));
}

std::optional<UnitHeader> parseUnitHeader(const QByteArray &line)
{
    static const QRegularExpression form(
        QStringLiteral("^howdah (started|attached|busy|calledoff|refused) (\\S+) ?(.*)$"));
    const QRegularExpressionMatch match = form.match(QString::fromUtf8(line).trimmed());
    if (!match.hasMatch())
        return std::nullopt;
    const QString word = match.captured(1);
    UnitHeader header;
    header.state = word == QLatin1String("started")     ? UnitHeader::State::Started
                   : word == QLatin1String("attached")  ? UnitHeader::State::Attached
                   : word == QLatin1String("busy")      ? UnitHeader::State::Busy
                   : word == QLatin1String("calledoff") ? UnitHeader::State::CalledOff
                                                        : UnitHeader::State::Refused;
    header.nonce = match.captured(2);
    header.detail = match.captured(3).trimmed();
    return header;
}

std::optional<UnitEnd> parseUnitEnd(const QByteArray &line)
{
    const QList<QByteArray> words = line.trimmed().split(' ');
    if (words.size() == 2 && words[0] == "howdah" && words[1] == "gone")
        return UnitEnd{true, {}, 0, 0};
    if (words.size() != 6 || words[0] != "howdah" || words[1] != "ended")
        return std::nullopt;
    // ExecMainCode is the kernel's CLD_ number: 1 exited, 2 killed, 3 dumped.
    const int status = words[4].toInt();
    if (status < 0 || status > 255)
        return std::nullopt;
    return UnitEnd{false, QString::fromUtf8(words[2]), words[3].toInt() > 1 ? 128 + status : status,
                   words[5].toLongLong()};
}

} // namespace howdah
