#include "ui/widgets/forms/form.h"

#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/text.h"

#include <QFocusEvent>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QTextDocument>
#include <QToolButton>
#include <QToolTip>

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
    void setMessage(const QString &text, bool problem)
    {
        problem_ = problem;
        setText(text);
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
        own.setColor(QPalette::WindowText, (problem_ ? tokens.problem : tokens.warn).text);
        setPalette(own);
    }
    bool problem_ = true;
};

QWidget *typedInto(QWidget *editor)
{
    return editor->focusProxy() != nullptr ? editor->focusProxy() : editor;
}

QToolButton *helpButton(const QString &help)
{
    auto *button = new QToolButton;
    button->setIcon(icon(QStringLiteral("help-about")));
    button->setIconSize({14, 14});
    button->setFixedSize(Form::helpWidth, 28);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::NoFocus); // the editor has the text as its description, and F1 opens the manual
    button->setAccessibleName(help);
    button->setToolTip(Qt::convertFromPlainText(help, Qt::WhiteSpaceNormal));
    QObject::connect(button, &QToolButton::clicked, button, [button] {
        QToolTip::showText(button->mapToGlobal(button->rect().bottomLeft()), button->toolTip(), button);
    });
    return button;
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
    grid_->setHorizontalSpacing(8);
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
    if (label != nullptr) {
        auto *title = new QHBoxLayout;
        title->setSpacing(0);
        grid_->addLayout(title, line, 0, Qt::AlignTop | Qt::AlignLeft);
        title->addWidget(label);
        if (!help.isEmpty()) {
            row.help = helpButton(help);
            title->addWidget(row.help);
            label->setProperty("hasHelp", true);
            editor->setAccessibleDescription(help);
        }
    }
    grid_->addWidget(editor, line, column, 1, 2 - column);
    row.message = new MessageLabel;
    grid_->addWidget(row.message, line + 1, column, 1, 2 - column);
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
    // An empty field, or one that is being filled in for the first time, is no mistake until the user has left it.
    const bool isUnfinished = isEmpty(row.editor) || (row.isBeingFilled && typedInto(row.editor)->hasFocus());
    row.message->setVisible(!message.isEmpty() && (row.isVisited || !isUnfinished));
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
        static_cast<MessageLabel *>(it->message)->setMessage(texts.join(QLatin1Char('\n')), problem);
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

void Form::setVisited(const QString &field)
{
    rows_[field].isVisited = true;
    showRow(field);
}

bool Form::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusIn) {
        for (Row &row : rows_)
            row.isBeingFilled = typedInto(row.editor) == watched && isEmpty(row.editor);
    } else if (event->type() == QEvent::FocusOut) {
        // After a click, the message waits for the next edit, because it would move the control under the pointer.
        const bool isClick = static_cast<QFocusEvent *>(event)->reason() == Qt::MouseFocusReason;
        for (auto row = rows_.begin(); row != rows_.end(); ++row) {
            if (typedInto(row->editor) != watched)
                continue;
            row->isVisited = true;
            if (!isClick)
                showRow(row.key());
        }
    }
    return QWidget::eventFilter(watched, event);
}

QWidget *Form::editor(const QString &field) const
{
    return rows_.value(field).editor;
}

} // namespace howdah::ui
