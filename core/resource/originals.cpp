#include "core/resource/originals.h"

namespace howdah::originals {

bool hasHeader(const FileFact &file)
{
    return file.content && file.content->reveal().split('\n').mid(0, 5).join('\n').contains("Written by Howdah");
}

bool isExpected(const QString &path, const FileFact &found)
{
    return found.kind != FileKind::Absent && !hasHeader(found) && !path.startsWith(QLatin1String("/etc/howdah/"));
}

} // namespace howdah::originals
