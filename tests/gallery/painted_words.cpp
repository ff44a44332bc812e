#include "tests/gallery/painted_words.h"

#include <QPaintEngine>

#include <algorithm>

namespace howdah::test {

namespace {

/// A paint device that keeps only the text that is drawn inside the clipping region.
class TextRecorder final : public QPaintEngine, public QPaintDevice {
public:
    explicit TextRecorder(QSize size) : QPaintEngine(AllFeatures), image_(size, QImage::Format_RGB32) {}

    QString text;

    bool begin(QPaintDevice *) override { return true; }
    bool end() override { return true; }
    void updateState(const QPaintEngineState &) override {}
    void drawPixmap(const QRectF &, const QPixmap &, const QRectF &) override {}
    void drawPath(const QPainterPath &) override {}
    void drawPolygon(const QPointF *, int, PolygonDrawMode) override {}
    void drawTextItem(const QPointF &place, const QTextItem &item) override
    {
        if (systemClip().isEmpty() || systemClip().contains(state->transform().map(place).toPoint() + QPoint(1, -2)))
            text += item.text() + u' ';
    }
    [[nodiscard]] Type type() const override { return User; }
    [[nodiscard]] QPaintEngine *paintEngine() const override
    {
        return const_cast<TextRecorder *>(this); // NOLINT(cppcoreguidelines-pro-type-const-cast): Qt's signature
    }

protected:
    [[nodiscard]] int metric(PaintDeviceMetric which) const override
    {
        switch (which) {
        case PdmWidth: return image_.width();
        case PdmHeight: return image_.height();
        case PdmDepth: return image_.depth();
        case PdmDevicePixelRatio: return 1;
        case PdmDevicePixelRatioScaled: return static_cast<int>(devicePixelRatioFScale());
        default: return image_.logicalDpiX();
        }
    }

private:
    QImage image_;
};

} // namespace

QStringList paintedWords(QWidget &widget)
{
    TextRecorder recorder(widget.size());
    widget.render(&recorder);
    QStringList words = recorder.text.simplified().split(u' ');
    words.removeIf(
        [](const QString &word) { return std::ranges::none_of(word, [](QChar c) { return c.isLetter(); }); });
    return words;
}

} // namespace howdah::test
