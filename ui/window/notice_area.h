#pragma once

#include "core/base/error.h"

#include <QPointer>
#include <QWidget>

class QVBoxLayout;

namespace howdah::ui {

class ProjectDocument;

/// Cards at the top of the window, above whatever it shows: what went wrong, what a person has to decide about the project's file.
/// No letter is free on every page, so their buttons have no Alt keys.
class NoticeArea final : public QWidget {
    Q_OBJECT

public:
    explicit NoticeArea(const ProjectDocument &document, QWidget *parent = nullptr);

    void addCard(
        QWidget *card); ///< takes it; stays as long as the window does, and shows itself when it wants something
    void addPassing(QWidget *card); ///< takes it; goes with clear()
    /// The same for a card that appears by itself. It is shown in lowerArea(), which the window places below the page.
    void addResult(QWidget *card);
    [[nodiscard]] QWidget *lowerArea() const { return lower_; }
    QWidget *showError(const Error &error); ///< the card: it is the area's
    /// The passing ones: another project is shown.
    void clear();

private:
    const ProjectDocument &document_;
    QVBoxLayout *layout_;
    QWidget *lower_;
    QList<QPointer<QWidget>> passing_;
};

} // namespace howdah::ui
