#pragma once

#include "ui/monitor/topology/topology_layout.h"

class QPainter;

namespace howdah::ui {

struct Tokens;

/// What the lines show of a cluster. They are painted anew when this changes.
struct LinePicture {
    struct Replica {
        EdgeKind edge = EdgeKind::Unknown;
        bool lagOverLimit = false;
        bool serves = false;
        QString outOfRotation;
        bool operator==(const Replica &) const = default;
    };
    bool known = false; ///< who leads, or that nobody does
    bool led = false;
    bool archives = false;
    QList<Replica> replicas; ///< of TopologyPlaces::below
    bool operator==(const LinePicture &) const = default;
};

[[nodiscard]] LinePicture linesOf(const ClusterPicture &picture, const TopologyPlaces &places);

/// Draws everything of the graph that is no card: lines by their kind, and what is known of each.
class TopologyLines {
public:
    TopologyLines(QPainter &painter, const Tokens &tokens, const LinePicture &picture, const TopologyPlaces &places)
        : painter_(painter), tokens_(tokens), picture_(picture), places_(places)
    {}

    /// `rows` are the middles of each balancer's two ports, in the canvas.
    void paint(const QList<std::pair<int, int>> &rows);

private:
    struct Look {
        QColor color;
        double width = 1.6;
        Qt::PenStyle style = Qt::SolidLine;
        bool twice = false; ///< a double line
    };
    [[nodiscard]] Look lookOf(EdgeKind kind, bool bad = false) const;
    void along(const QPolygonF &path, const Look &look);
    void arrow(const QPointF &tip, const QPointF &direction, const QColor &color);
    void cross(const QPointF &at, const QColor &color);
    void toBalancers(const QList<std::pair<int, int>> &rows);
    void toLeader(const QList<std::pair<int, int>> &rows);
    void toReplicas(const QList<std::pair<int, int>> &rows);
    void replication();
    [[nodiscard]] QPointF replicaEnd(int i) const; ///< where its readers' line ends
    void outLabel(const LinePicture::Replica &member, const QPointF &end);
    void archive();

    QPainter &painter_;
    const Tokens &tokens_;
    const LinePicture &picture_;
    const TopologyPlaces &places_;
};

} // namespace howdah::ui
