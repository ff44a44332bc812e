#include "ui/widgets/forms/form.h"

#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/text.h"

#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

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
        own.setColor(QPalette::WindowText, quiet_ ? tokens.muted : (problem_ ? tokens.problem : tokens.warn).text);
        setPalette(own);
    }
    bool problem_ = true;
    bool quiet_ = false; ///< nobody has had the chance yet to do it right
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

void Form::addSection(const QString &title, const QString &note)
{
    const int row = grid_->rowCount();
    if (!rows_.isEmpty())
        grid_->setRowMinimumHeight(row, 12);
    QLabel *label = boldLabel(title);
    grid_->addWidget(label, row + 1, 0, 1, 2);
    if (!note.isEmpty()) {
        QLabel *text = mutedLabel(note);
        text->setWordWrap(true);
        grid_->addWidget(text, row + 2, 0, 1, 2);
    }
}

void Form::addField(const QString &field, const QString &label, QWidget *editor, const QString &help)
{
    Row row;
    row.label = new QLabel(label);
    row.label->setBuddy(typedInto(editor)); // its key does not follow a focus proxy
    row.label->setMinimumHeight(28);
    row.editor = editor;
    QString name = label;
    editor->setAccessibleName(name.remove(QLatin1Char('&')));
    const int line = grid_->rowCount();
    grid_->addWidget(row.label, line, 0, Qt::AlignTop | Qt::AlignLeft);
    grid_->addWidget(editor, line, 1);
    if (!help.isEmpty()) {
        row.help = mutedLabel(help);
        row.help->setWordWrap(true);
        grid_->addWidget(row.help, line + 1, 1);
        editor->setAccessibleDescription(help);
    }
    row.message = new MessageLabel;
    grid_->addWidget(row.message, line + 2, 1);
    row.fold = fold_;
    typedInto(editor)->installEventFilter(this);
    rows_.insert(field, row);
    labelField(field, label, page_);
    showRow(field);
}

void Form::addWide(QWidget *widget)
{
    grid_->addWidget(widget, grid_->rowCount(), 0, 1, 2);
}

void Form::addFold(const QString &title)
{
    fold_ = new QToolButton;
    fold_->setText(title);
    fold_->setCheckable(true);
    fold_->setAutoRaise(true);
    fold_->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    fold_->setArrowType(Qt::RightArrow);
    grid_->addWidget(fold_, grid_->rowCount(), 0, 1, 2, Qt::AlignLeft);
    connect(fold_, &QToolButton::toggled, this, [this, fold = fold_](bool open) {
        fold->setArrowType(open ? Qt::DownArrow : Qt::RightArrow);
        for (auto row = rows_.cbegin(); row != rows_.cend(); ++row) {
            if (row->fold == fold)
                showRow(row.key());
        }
    });
}

void Form::unfold(const QString &field)
{
    if (QToolButton *fold = rows_.value(field).fold)
        fold->setChecked(true);
}

void Form::setFieldVisible(const QString &field, bool visible)
{
    rows_[field].visible = visible;
    showRow(field);
}

void Form::showRow(const QString &field)
{
    const Row &row = rows_[field];
    const bool visible = row.visible && (row.fold == nullptr || row.fold->isChecked());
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
        QString best;
        for (auto it = rows_.cbegin(); it != rows_.cend(); ++it) {
            if (field.startsWith(it.key()) && it.key().size() > best.size())
                best = it.key();
        }
        if (best.isEmpty()) {
            left.emplace_back(field, message);
            continue;
        }
        auto &[texts, problem] = shown[best];
        texts << (message.hint.isEmpty() ? message.text : QStringLiteral("%1. %2").arg(message.text, message.hint));
        problem = problem || message.problem;
    }
    for (auto it = rows_.begin(); it != rows_.end(); ++it) {
        const auto [texts, problem] = shown.value(it.key());
        static_cast<MessageLabel *>(it->message)
            ->setMessage(texts.join(QLatin1Char('\n')), problem, !it->left && isEmpty(it->editor));
        if (!texts.isEmpty())
            unfold(it.key());
        showRow(it.key());
    }
    return left;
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
