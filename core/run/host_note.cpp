#include "core/run/host_note.h"

#include "core/run/run_text.h"

namespace howdah {

namespace {

const char *noteTemplate(NoteKind kind)
{
    switch (kind) {
    case NoteKind::Message: break;
    case NoteKind::ConnectionLost: return QT_TRANSLATE_NOOP("howdah::Run", "connection lost, reconnecting (%1)");
    case NoteKind::Reconnected: return QT_TRANSLATE_NOOP("howdah::Run", "connected again");
    case NoteKind::Restarting: return QT_TRANSLATE_NOOP("howdah::Run", "restarting");
    case NoteKind::Restarted: return QT_TRANSLATE_NOOP("howdah::Run", "restarted, system state: %1");
    }
    return "%1";
}

} // namespace

HostNote connectionNote(const QString &host, NoteKind kind, const QString &detail)
{
    return {host, QString::fromUtf8(noteTemplate(kind)).replace(QLatin1String("%1"), detail), kind, detail};
}

QString shownNote(const HostNote &note)
{
    if (note.kind == NoteKind::Message)
        return note.text;
    return RunText::tr(noteTemplate(note.kind)).replace(QLatin1String("%1"), note.detail);
}

} // namespace howdah
