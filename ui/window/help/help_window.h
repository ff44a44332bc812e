#pragma once

#include <QWidget>

class QLineEdit;
class QListWidget;

namespace howdah::ui {

class ManualView;

/// The manual, with a list of contents, a search over all pages, and back and forward.
class HelpWindow final : public QWidget {
    Q_OBJECT

public:
    explicit HelpWindow(QWidget *parent = nullptr);

    void showTopic(const QString &topic); ///< see ManualView::showTopic()

private:
    void search(const QString &words);
    void mark();

    QLineEdit *words_;
    QListWidget *contents_;
    ManualView *text_;
};

} // namespace howdah::ui
