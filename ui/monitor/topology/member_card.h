#pragma once

#include "ui/monitor/topology/cluster_picture.h"
#include "ui/monitor/topology/node_card.h"

namespace howdah::ui {

/// A database host in the graph: role, state, lag, and disks, as far as its height allows. Compact: only name, role and lag.
class MemberCard final : public NodeCard {
    Q_OBJECT

public:
    explicit MemberCard(QWidget *parent = nullptr) : NodeCard(parent) {}

    void setMember(const MemberView &member, bool compact, bool paused);
    [[nodiscard]] const MemberView &member() const { return member_; }
    [[nodiscard]] static int heightOf(bool compact, const QFont &font);
    [[nodiscard]] static int lineStep(const QFont &font);
    /// The error as it is painted: wrapped, and shortened only at its end.
    [[nodiscard]] QStringList errorLines() const;

protected:
    [[nodiscard]] Frame frame(const Tokens &tokens) const override;
    void paintInside(QPainter &painter, const Tokens &tokens) override;

private:
    /// The second line of a compact card.
    struct Brief {
        QString text;
        bool warns = false;
        bool operator==(const Brief &) const = default;
    };
    [[nodiscard]] static Brief briefOf(const MemberView &member);
    [[nodiscard]] static QString stateLine(const MemberView &member);
    [[nodiscard]] QRect headRow() const;
    [[nodiscard]] int lineCount() const; ///< below the head
    void paintHead(QPainter &painter, const Tokens &tokens, const QRect &row) const;
    void paintStateLine(QPainter &painter, const Tokens &tokens, QRect where, const QColor &color) const;
    void paintPosition(QPainter &painter, const Tokens &tokens, QRect where, const QColor &color) const;
    void paintDisks(QPainter &painter, const Tokens &tokens, QRect where) const;

    MemberView member_;
    bool compact_ = false;
    bool paused_ = false;
};

} // namespace howdah::ui
