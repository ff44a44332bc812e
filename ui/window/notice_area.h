#pragma once

#include "core/base/error.h"

#include <QPointer>
#include <QWidget>

class QVBoxLayout;

namespace howdah::ui {

class ProjectDocument;

/// The errors, questions and results of the window. They are below the page, so that they do not move its controls.
/// No letter is free on every page, so their buttons have no Alt keys.
class NoticeArea final : public QWidget {
    Q_OBJECT

public:
    explicit NoticeArea(const ProjectDocument &document, QWidget *parent = nullptr);

    void addCard(
        QWidget *card); ///< takes it; stays as long as the window does, and shows itself when it wants something
    void addPassing(QWidget *card);         ///< takes it; goes with clear()
    QWidget *showError(const Error &error); ///< the card: it is the area's
    /// The passing ones: another project is shown.
    void clear();

private:
    const ProjectDocument &document_;
    QVBoxLayout *layout_;
    QList<QPointer<QWidget>> passing_;
};

} // namespace howdah::ui
