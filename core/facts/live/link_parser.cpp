#include "core/facts/live/link_parser.h"

#include "core/facts/sections.h"

namespace howdah {

std::vector<LinkFact> parseLinks(const QByteArray &body)
{
    static const QByteArrayList results{"open", "lossy", "refused", "silent"}; // in the order of LinkFact::Result
    std::vector<LinkFact> links;
    for (const QByteArray &line : lines(body)) {
        const QByteArrayList words = line.split(' ');
        if (const qsizetype result = results.indexOf(words.last()); words.size() == 4 && result >= 0)
            links.push_back({text(words[0]), text(words[1]), words[2].toInt(), static_cast<LinkFact::Result>(result)});
    }
    return links;
}

} // namespace howdah
