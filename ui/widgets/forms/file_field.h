#pragma once

#include <QWidget>

class QLineEdit;
class QPushButton;

namespace howdah::ui {

/// The name of a local file, typed or chosen.
class FileField final : public QWidget {
    Q_OBJECT

public:
    /// `title`: of the dialog that chooses; `filter`: as QFileDialog takes it.
    FileField(const QString &title, const QString &filter, QWidget *parent = nullptr);

    [[nodiscard]] QLineEdit *edit() const { return edit_; }
    /// The file is to be created. The caller refuses an existing one, so the chooser does not offer to replace it.
    void chooseNewFile() { isNew_ = true; }
    void chooseDirectory() { isDirectory_ = true; }

private:
    void choose();

    QString title_;
    QString filter_;
    QLineEdit *edit_;
    QPushButton *browse_;
    bool isNew_ = false;
    bool isDirectory_ = false;
};

} // namespace howdah::ui
