#pragma once

#include "ui/theme/tokens.h"

#include <QAbstractButton>

namespace howdah::ui {

/// One thing of the graph: a frame that can be selected with mouse and keyboard, painted by its kind.
class NodeCard : public QAbstractButton {
    Q_OBJECT

public:
    explicit NodeCard(QWidget *parent = nullptr);

    /// Within the frame, where nothing of what lies below the card is seen.
    [[nodiscard]] QRect interior() const { return rect().adjusted(8, 8, -8, -8); }

Q_SIGNALS:
    void arrowPressed(Qt::Key key);
    void opened(); ///< Enter: show what is known of it
    void menuRequested(const QPoint &globalPlace);

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

    struct Frame {
        QColor line;
        double width = 1;
        bool dashed = false;
        bool filled = false; ///< with the window's colour instead of base
    };
    [[nodiscard]] virtual Frame frame(const Tokens &tokens) const = 0;
    virtual void paintInside(QPainter &painter, const Tokens &tokens) = 0;
};

} // namespace howdah::ui
