#pragma once

#include <QWidget>

class QLineEdit;

namespace howdah::ui {

/// The name of a local file, typed, chosen or dropped; or, with setSeveral(), those of several with a semicolon between them.
class PathField final : public QWidget {
    Q_OBJECT

public:
    PathField(const QString &name, const QString &filter, QWidget *parent = nullptr);

    [[nodiscard]] QString path() const;
    void setPlaceholder(const QString &text); ///< what holds while it is empty
    void setSeveral() { isSeveral_ = true; }
    [[nodiscard]] QStringList paths() const;
    void setPaths(const QStringList &paths);

Q_SIGNALS:
    void pathChanged(const QString &path);

private:
    void choose();

    QString name_;
    QString filter_;
    QLineEdit *field_;
    bool isSeveral_ = false;
};

} // namespace howdah::ui
