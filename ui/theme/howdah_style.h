#pragma once

#include <QProxyStyle>

namespace howdah::ui {

/// Fusion, with the flat buttons, fields, focus rings and headers of our pictures. Everything is read off the palette.
///
/// Labels show their text as it is, those of tooltips and message boxes too: a host's name, an error or a disk's label is no markup. What is
/// to be formatted says so with setTextFormat().
///
/// Dynamic properties that it understands, on a QPushButton: "tone" = "danger" (red outline), "flat" (no frame until hovered),
/// "primary" (filled, as a default button) or "destructive" (filled red).
class HowdahStyle final : public QProxyStyle {
    Q_OBJECT

public:
    HowdahStyle();

    void drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                       const QWidget *widget) const override;
    void drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                     const QWidget *widget) const override;
    void drawComplexControl(ComplexControl control, const QStyleOptionComplex *option, QPainter *painter,
                            const QWidget *widget) const override;
    [[nodiscard]] QRect subElementRect(SubElement element, const QStyleOption *option,
                                       const QWidget *widget) const override;
    [[nodiscard]] QSize sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size,
                                         const QWidget *widget) const override;
    [[nodiscard]] int pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const override;
    [[nodiscard]] QIcon standardIcon(StandardPixmap picture, const QStyleOption *option,
                                     const QWidget *widget) const override;
    [[nodiscard]] int styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                                QStyleHintReturn *data) const override;
    using QProxyStyle::polish;
    void polish(QWidget *widget) override;
};

} // namespace howdah::ui
