#pragma once

#include <QLineEdit>

class QPlainTextEdit;

namespace howdah::ui {

/// Selects in a text what is typed into it. Ctrl+F leads here, Enter goes on, and round at the end.
class FindField final : public QLineEdit {
    Q_OBJECT

public:
    explicit FindField(QPlainTextEdit &searched, QWidget *parent = nullptr);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void findFrom(int position);

    QPlainTextEdit &searched_;
};

} // namespace howdah::ui
