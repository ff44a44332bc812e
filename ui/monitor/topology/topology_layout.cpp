#include "ui/monitor/topology/topology_layout.h"

#include <algorithm>

namespace howdah::ui {

namespace {

constexpr int margin = 12;
constexpr int clientsWidth = 88;
constexpr int haproxyWidth = 180;
constexpr int repositoryWidth = 190;
constexpr int leastWidth = 840;
constexpr int mostCards = 6; ///< members with big cards

/// The leader, else who led last, stands on top.
QString whoStandsOnTop(const ClusterPicture &picture)
{
    for (const MemberView &member : picture.members) {
        if (member.leads || member.ledLast)
            return member.name;
    }
    return {};
}

/// `count` things of `height` over `room`: how much lies between two.
int gapBetween(int count, int height, int room, int least, int most)
{
    return count < 2 ? 0 : std::clamp((room - count * height) / (count - 1), least, most);
}

constexpr int leastGap = 2; ///< between member cards, whose frames are inset

/// Member cards omit their last lines before the graph has to scroll.
int memberHeightFor(int count, int room, const CardHeights &heights)
{
    int height = heights.member;
    for (int omitted = 0; omitted < 2 && count * (height + leastGap) - leastGap > room; ++omitted)
        height -= heights.line;
    return height;
}

void placeCompact(TopologyPlaces &places, int left, int right, int top, const CardHeights &heights)
{
    constexpr int inset = 10;
    constexpr int between = 56;
    const int width = (right - left - 2 * inset - between) / 2;
    const int count = static_cast<int>(places.below.size());
    for (int i = 0; i < count; ++i)
        places.replicas << QRect(left + inset + (i % 2) * (width + between),
                                 top + inset + (i / 2) * (heights.compact + 8), width, heights.compact);
    const int rows = (count + 1) / 2;
    places.group = QRect(left, top, right - left, 2 * inset + rows * (heights.compact + 8) - 8);
    places.trunk = left + inset + width + between / 2;
}

} // namespace

TopologyPlaces placesFor(const ClusterPicture &picture, const QSize &room, const CardHeights &heights)
{
    TopologyPlaces places;
    places.onTop = whoStandsOnTop(picture);
    for (const MemberView &member : picture.members) {
        if (member.name != places.onTop)
            places.below << member.name;
    }
    const int members = static_cast<int>(picture.members.size());
    const int column = room.height() - 2 * margin;
    const bool isTooLow = members * (memberHeightFor(members, column, heights) + leastGap) - leastGap > column;
    places.compact = members > mostCards || (members > 3 && isTooLow);
    const bool balanced = !picture.balancers.empty();
    const int poolers = balanced && !picture.balancers.front().poolers.empty() ? poolerColumnWidth : 0;
    const int balancerWidth = haproxyWidth + poolers;
    const int width = std::max(room.width(), leastWidth + poolers);
    const int spare = width - leastWidth - poolers;
    const int nearGap = 22 + std::min(spare / 6, 26);
    const int farGap = 54 + std::min(spare / 4, 70);
    const int memberWidth = 248 + std::min(spare / 6, 60);

    const int balancersAt = margin + clientsWidth + nearGap;
    const int membersAt = balancersAt + (balanced ? balancerWidth + farGap : 0);
    places.leaderLine = membersAt - farGap / 3;
    places.readLine = membersAt - 2 * farGap / 3;
    places.trunk = membersAt + memberWidth + 34;
    const int count = static_cast<int>(places.below.size());
    const int belowLeader = 22 + 20 + (count + 1) / 2 * (heights.compact + 8) - 8;
    const int memberHeight =
        places.compact ? memberHeightFor(1, members > mostCards ? heights.member : column - belowLeader, heights)
                       : memberHeightFor(count + 1, column, heights);
    places.leader = QRect(membersAt, margin, memberWidth, memberHeight);

    int bottom = places.leader.bottom() + 1;
    if (places.compact) {
        places.leader.setWidth(std::min(memberWidth, (width - margin - membersAt) / 2 - 20));
        placeCompact(places, membersAt, width - margin, bottom + 22, heights);
        bottom = places.group.bottom() + 1;
    } else if (count > 0) {
        const int gap = gapBetween(count + 1, memberHeight, column, leastGap, 46);
        for (int i = 0; i < count; ++i)
            places.replicas << QRect(membersAt, margin + (i + 1) * (memberHeight + gap), memberWidth, memberHeight);
        bottom = places.replicas.last().bottom() + 1;
    }
    if (picture.repository.exists)
        places.repository = QRect(width - margin - repositoryWidth, margin, repositoryWidth, heights.repository);

    const int balancers = static_cast<int>(picture.balancers.size());
    const int gap = gapBetween(balancers, heights.balancer, std::min(bottom - margin, column), leastGap, 40);
    for (int i = 0; i < balancers; ++i)
        places.balancers << QRect(balancersAt, margin + i * (heights.balancer + gap), balancerWidth, heights.balancer);
    if (balanced)
        bottom = std::max(bottom, places.balancers.last().bottom() + 1);
    places.clients =
        QRect(margin, margin, clientsWidth, balanced ? places.balancers.last().bottom() + 1 - margin : memberHeight);
    places.size = QSize(width, std::max(room.height(), bottom + margin));
    return places;
}

} // namespace howdah::ui
