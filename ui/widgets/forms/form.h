#pragma once

#include <QMap>
#include <QWidget>

#include <vector>

class QGridLayout;
class QLabel;

namespace howdah::ui {

/// What a field shows below itself.
struct FieldMessage {
    bool problem = true; ///< false: a warning
    QString text;
    QString hint;
};

/// A column of labelled fields, at most 720 wide, each with room for what is wrong with it right below.
/// A field is named as in the project file ("postgres.port"), so that findings find it.
class Form final : public QWidget {
    Q_OBJECT

public:
    static constexpr int helpWidth = 18;

    /// `page`: on which it is, for texts that name one of its fields (field_labels.h); "" = they cannot.
    explicit Form(const QString &page = {}, QWidget *parent = nullptr);

    /// `help` is behind a button beside the label, "" = none. The editor becomes the label's buddy and takes its accessible name.
    void addField(const QString &field, const QString &label, QWidget *editor, const QString &help = {});
    void addWide(QWidget *widget); ///< over both columns
    /// A field without a label, over both columns: a table.
    void addWideField(const QString &field, QWidget *editor);
    void setFieldVisible(const QString &field, bool visible);
    /// An empty field shows its message only after this, or after it had the focus.
    void setVisited(const QString &field);
    /// Shows the messages of each field; a message belongs to the longest field name that it begins with. Returns those that found none.
    std::vector<std::pair<QString, FieldMessage>> setMessages(
        const std::vector<std::pair<QString, FieldMessage>> &messages);
    /// `keys`: those of the project file that have a non-default value.
    void setCustomized(const QStringList &keys);
    [[nodiscard]] bool needsAttention() const;                     ///< a field has a message or a non-default value
    [[nodiscard]] bool isFieldVisible(const QString &field) const; ///< as set by setFieldVisible(); it may be folded
    [[nodiscard]] QWidget *editor(const QString &field) const;

Q_SIGNALS:
    /// A field got a new message or a non-default value, so a fold around the form should open.
    void attentionNeeded();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addRow(const QString &field, QLabel *label, QWidget *editor, const QString &help);
    void showRow(const QString &field);
    [[nodiscard]] QString fieldOf(const QString &key) const; ///< the longest field name that `key` begins with

    struct Row {
        QLabel *label = nullptr; ///< null for a wide field
        QWidget *editor = nullptr;
        QWidget *help = nullptr;
        QLabel *message = nullptr;
        bool visible = true;
        bool customized = false;
        bool announcedValue = false; ///< the fold has opened for the non-default value
        QString announcedMessage;    ///< the message for which the fold has opened
        bool isVisited = false;
        bool isBeingFilled = false;
    };

    const QString page_;
    QGridLayout *grid_;
    QMap<QString, Row> rows_;
};

} // namespace howdah::ui
