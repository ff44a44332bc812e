#include "core/history/repeat_folder.h"

#include <QRegularExpression>

namespace howdah {

std::vector<FoldedLine> RepeatFolder::fold(std::span<const HostLine> lines)
{
    constexpr qint64 window = 5LL * 60 * 1000; // milliseconds
    constexpr int mostUncounted = 9;
    constexpr qsizetype mostRemembered = 20'000;
    static const QRegularExpression timestamp(QStringLiteral(R"(\]: \K\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[.,\d]*)"));
    if (shown_.size() > mostRemembered)
        shown_.clear();
    std::vector<FoldedLine> folded;
    QHash<QString, std::size_t> places; // in `folded`
    for (const HostLine &line : lines) {
        const QString key = QString::number(line.host) + u' ' + QString(line.text).remove(timestamp);
        const auto earlier = shown_.find(key);
        const int news = news_[line.host] += earlier == shown_.end() ? 1 : 0;
        if (earlier == shown_.end() || earlier->news != news || line.isCut || line.when - earlier->when >= window
            || earlier->uncounted >= mostUncounted) {
            places.insert(key, folded.size());
            folded.push_back({line, earlier == shown_.end() ? 0 : earlier->uncounted});
            shown_.insert(key, {line.when, news});
        } else if (places.contains(key)) {
            ++folded[places.value(key)].repeats;
        } else {
            ++earlier->uncounted;
        }
    }
    return folded;
}

} // namespace howdah
