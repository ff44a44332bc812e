#include "ui/widgets/forms/form.h"

#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/text.h"

#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>

#include <algorithm>

namespace howdah::ui {

namespace {

/// Its colour is the tone's in whichever theme holds.
class MessageLabel final : public QLabel {
public:
    MessageLabel()
    {
        setTextFormat(Qt::PlainText);
        setWordWrap(true);
        setFont(captionFont());
        hide();
    }
    void setMessage(const QString &text, bool problem, bool quiet)
    {
        problem_ = problem;
        quiet_ = quiet;
        setText(text);
        setVisible(!text.isEmpty());
        recolor();
    }
    void speakUp()
    {
        quiet_ = false;
        recolor();
    }

protected:
    void changeEvent(QEvent *event) override
    {
        QLabel::changeEvent(event);
        if (event->type() == QEvent::ParentChange || event->type() == QEvent::ApplicationPaletteChange)
            recolor();
    }

private:
    void recolor()
    {
        const Tokens &tokens = tokensOf(palette());
        QPalette own = palette();
        own.setColor(QPalette::WindowText, (problem_ && !quiet_ ? tokens.problem : tokens.warn).text);
        setPalette(own);
    }
    bool problem_ = true;
    bool quiet_ = false; ///< an empty field that the user has not visited yet is shown as a warning
};

QWidget *typedInto(QWidget *editor)
{
    return editor->focusProxy() != nullptr ? editor->focusProxy() : editor;
}

bool isEmpty(QWidget *editor)
{
    const auto *line = qobject_cast<QLineEdit *>(typedInto(editor));
    return line != nullptr && line->text().isEmpty();
}

} // namespace

Form::Form(const QString &page, QWidget *parent) : QWidget(parent), page_(page), grid_(new QGridLayout(this))
{
    grid_->setContentsMargins(0, 0, 0, 0);
    grid_->setHorizontalSpacing(12);
    grid_->setVerticalSpacing(4);
    grid_->setColumnStretch(1, 1);
}

void Form::addField(const QString &field, const QString &label, QWidget *editor, const QString &help)
{
    auto *title = new QLabel(label);
    title->setBuddy(typedInto(editor)); // its key does not follow a focus proxy
    title->setMinimumHeight(28);
    editor->setAccessibleName(QString(label).remove(QLatin1Char('&')));
    labelField(field, label, page_);
    addRow(field, title, editor, help);
}

void Form::addWideField(const QString &field, QWidget *editor)
{
    addRow(field, nullptr, editor, {});
}

void Form::addRow(const QString &field, QLabel *label, QWidget *editor, const QString &help)
{
    Row row;
    row.label = label;
    row.editor = editor;
    const int line = grid_->rowCount();
    const int column = label == nullptr ? 0 : 1;
    if (label != nullptr)
        grid_->addWidget(label, line, 0, Qt::AlignTop | Qt::AlignLeft);
    grid_->addWidget(editor, line, column, 1, 2 - column);
    if (!help.isEmpty()) {
        row.help = mutedLabel(help);
        row.help->setWordWrap(true);
        grid_->addWidget(row.help, line + 1, 1);
        editor->setAccessibleDescription(help);
    }
    row.message = new MessageLabel;
    grid_->addWidget(row.message, line + 2, column, 1, 2 - column);
    typedInto(editor)->installEventFilter(this);
    rows_.insert(field, row);
    showRow(field);
}

void Form::addWide(QWidget *widget)
{
    grid_->addWidget(widget, grid_->rowCount(), 0, 1, 2);
}

void Form::setFieldVisible(const QString &field, bool visible)
{
    rows_[field].visible = visible;
    showRow(field);
}

void Form::showRow(const QString &field)
{
    Row &row = rows_[field];
    // Each reason opens the fold once, so that the user can close it again.
    const bool hasValue = row.visible && row.customized;
    const QString message = row.visible ? row.message->text() : QString();
    const bool isNew = (hasValue && !row.announcedValue) || (!message.isEmpty() && message != row.announcedMessage);
    row.announcedValue = hasValue;
    row.announcedMessage = message;
    if (isNew)
        Q_EMIT attentionNeeded();
    const bool visible = row.visible;
    if (row.label != nullptr)
        row.label->setVisible(visible);
    row.editor->setVisible(visible);
    if (row.help != nullptr)
        row.help->setVisible(visible);
    row.message->setVisible(visible && !row.message->text().isEmpty());
}

std::vector<std::pair<QString, FieldMessage>> Form::setMessages(
    const std::vector<std::pair<QString, FieldMessage>> &messages)
{
    QMap<QString, std::pair<QStringList, bool>> shown;
    std::vector<std::pair<QString, FieldMessage>> left;
    for (const auto &[field, message] : messages) {
        const QString best = fieldOf(field);
        if (best.isEmpty()) {
            left.emplace_back(field, message);
            continue;
        }
        auto &[texts, problem] = shown[best];
        const QString text = beneathField(message.text, best);
        texts << (message.hint.isEmpty() ? text : QStringLiteral("%1. %2").arg(text, beneathField(message.hint, best)));
        problem = problem || message.problem;
    }
    for (auto it = rows_.begin(); it != rows_.end(); ++it) {
        const auto [texts, problem] = shown.value(it.key());
        static_cast<MessageLabel *>(it->message)
            ->setMessage(texts.join(QLatin1Char('\n')), problem, !it->left && isEmpty(it->editor));
        showRow(it.key());
    }
    return left;
}

void Form::setCustomized(const QStringList &keys)
{
    QStringList fields;
    for (const QString &key : keys)
        fields << fieldOf(key);
    for (auto it = rows_.begin(); it != rows_.end(); ++it) {
        it->customized = fields.contains(it.key());
        showRow(it.key());
    }
}

QString Form::fieldOf(const QString &key) const
{
    QString best;
    for (auto it = rows_.cbegin(); it != rows_.cend(); ++it) {
        if (key.startsWith(it.key()) && it.key().size() > best.size())
            best = it.key();
    }
    return best;
}

bool Form::needsAttention() const
{
    return std::any_of(rows_.begin(), rows_.end(),
                       [](const Row &row) { return row.announcedValue || !row.announcedMessage.isEmpty(); });
}

bool Form::isFieldVisible(const QString &field) const
{
    return rows_.contains(field) && rows_[field].visible;
}

bool Form::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusOut) {
        for (Row &row : rows_) {
            if (typedInto(row.editor) != watched || row.left)
                continue;
            row.left = true;
            static_cast<MessageLabel *>(row.message)->speakUp();
        }
    }
    return QWidget::eventFilter(watched, event);
}

QWidget *Form::editor(const QString &field) const
{
    return rows_.value(field).editor;
}

} // namespace howdah::ui
