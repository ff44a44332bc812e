#include "ui/window/production_mark.h"

#include "ui/theme/tokens.h"

#include <QCoreApplication>
#include <QDialog>
#include <QPainter>

#include <algorithm>

namespace howdah::ui {

namespace {

class ProductionBand final : public QWidget {
public:
    explicit ProductionBand(QWidget &window) : QWidget(&window)
    {
        setAttribute(Qt::WA_TransparentForMouseEvents);
        resize(window.width(), 4);
        window.installEventFilter(this);
        show();
    }

protected:
    void paintEvent(QPaintEvent *) override { QPainter(this).fillRect(rect(), tokensOf(palette()).production.text); }
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Resize)
            resize(parentWidget()->width(), height());
        return false;
    }
};

} // namespace

ProductionMark::ProductionMark(QWidget *window) : QObject(window), window_(window) {}

void ProductionMark::setOn(bool on)
{
    if (on == marks(*window_))
        return;
    if (!on) {
        QCoreApplication::instance()->removeEventFilter(this);
        qDeleteAll(bands_);
        return;
    }
    QCoreApplication::instance()->installEventFilter(this);
    mark(*window_);
    for (QDialog *dialog : window_->findChildren<QDialog *>())
        mark(*dialog);
}

bool ProductionMark::marks(const QWidget &window) const
{
    return std::any_of(bands_.begin(), bands_.end(),
                       [&](const QPointer<QWidget> &band) { return band && band->parentWidget() == &window; });
}

void ProductionMark::mark(QWidget &window)
{
    bands_.removeAll(nullptr);
    if (!marks(window))
        bands_ << new ProductionBand(window);
}

bool ProductionMark::eventFilter(QObject *watched, QEvent *event)
{
    auto *dialog = event->type() == QEvent::Show ? qobject_cast<QDialog *>(watched) : nullptr;
    for (const QObject *above = dialog; above != nullptr; above = above->parent()) {
        if (above == window_)
            mark(*dialog);
    }
    return false;
}

} // namespace howdah::ui
