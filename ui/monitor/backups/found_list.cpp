#include "ui/monitor/backups/found_list.h"

#include "ui/widgets/text.h"

namespace howdah::ui {

void FoundList::setFound(const QStringList &lines)
{
    if (lines == lines_)
        return;
    lines_ = lines;
    std::vector<Row> rows;
    for (const QString &line : lines) {
        const qsizetype end = line.indexOf(QLatin1String(": "));
        rows.push_back(end < 0 ? Row{nullptr, line} : Row{boldLabel(line.left(end)), line.mid(end + 2)});
    }
    setRows(rows);
}

} // namespace howdah::ui
