#pragma once

#include <QMap>
#include <QString>

namespace howdah::ui {

struct FieldLabel {
    QString label; ///< "Cluster name"
    QString page;  ///< "PostgreSQL"
};

/// What the fields of the project file are called in the window, and on which page: each form tells it of its own.
[[nodiscard]] const QMap<QString, FieldLabel> &fieldLabels();
void labelField(const QString &field, const QString &label, const QString &page);

/// The text with every field that has a label called by that: "set backup.type to s3" → "set “Repository” (Backups) to s3".
[[nodiscard]] QString withFieldLabels(const QString &text);
/// A result of withFieldLabels() for display beneath that field, which it then calls "this field".
[[nodiscard]] QString beneathField(QString text, const QString &field);

} // namespace howdah::ui
