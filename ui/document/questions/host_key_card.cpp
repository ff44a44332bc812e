#include "ui/document/questions/host_key_card.h"

#include "ui/document/questions/fingerprint.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/text.h"

#include <QApplication>
#include <QClipboard>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

/// The next host's question appears in the same place, so the second half of a double click would answer it unseen.
class DoubleClickFilter final : public QObject {
public:
    using QObject::QObject;
    bool eventFilter(QObject *, QEvent *event) override { return event->type() == QEvent::MouseButtonDblClick; }
};

/// "ssh-ed25519" as ssh-keygen prints it: "ED25519".
QString shortType(const QString &keyType)
{
    QString type = keyType.toUpper();
    type.remove(QStringLiteral("SSH-"));
    return type.startsWith(QLatin1String("ECDSA")) ? QStringLiteral("ECDSA") : type;
}

/// The file in which the host keeps the key of that type.
QString keyFile(const QString &keyType)
{
    const QString type = shortType(keyType).toLower();
    return QStringLiteral("/etc/ssh/ssh_host_%1_key.pub").arg(type.isEmpty() ? QStringLiteral("ed25519") : type);
}

} // namespace

HostKeyCard::HostKeyCard(QWidget *parent)
    : QWidget(parent),
      card_(new InlineQuestion(Tone::Accent)),
      keyType_(new ChipLabel),
      why_(textLabel()),
      fingerprint_(new QLineEdit),
      command_(codeLabel()),
      pasted_(new QLineEdit),
      verdict_(textLabel()),
      others_(codeLabel()),
      trustAll_(new QPushButton)
{
    card_->addContent(why_);
    card_->addContent(fingerprintRow());
    compareRow_ = compareRow();
    card_->addContent(compareRow_);
    compareButton_ = card_->addButton(tr("Compare with a pasted fingerprint…"));
    QPushButton *trust = card_->addButton(tr("Trust this key"));
    leaveOut_ = card_->addButton(tr("Skip for now"));
    leaveOut_->setProperty("tone", QStringLiteral("flat"));
    for (QPushButton *button : {compareButton_, trust, leaveOut_})
        button->setAutoDefault(true); // Enter presses the one that has the focus
    compareButton_->setObjectName(QStringLiteral("compare"));
    trust->installEventFilter(new DoubleClickFilter(trust));
    trust->setObjectName(QStringLiteral("trust"));
    leaveOut_->setObjectName(QStringLiteral("leaveOut"));

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(card_);
    layout->addWidget(othersRow());
    setFocusProxy(compareButton_);

    connect(compareButton_, &QPushButton::clicked, this, [this] {
        compareRow_->show();
        pasted_->setFocus(Qt::OtherFocusReason);
    });
    connect(trust, &QPushButton::clicked, this, [this] { Q_EMIT answered(true); });
    connect(leaveOut_, &QPushButton::clicked, this, [this] { Q_EMIT answered(false); });
}

QWidget *HostKeyCard::fingerprintRow()
{
    auto *row = new QWidget;
    auto *copy = new QPushButton(icon(QStringLiteral("edit-copy")), tr("Copy"));
    copy->setProperty("tone", QStringLiteral("flat"));
    copy->setAutoDefault(false);
    copy->setAccessibleName(tr("Copy fingerprint"));
    keyType_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    fingerprint_->setObjectName(QStringLiteral("fingerprint"));
    fingerprint_->setReadOnly(true);
    fingerprint_->setFont(codeFont());
    auto *layout = new QVBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    auto *first = new QHBoxLayout;
    first->setSpacing(8);
    first->addWidget(keyType_);
    first->addWidget(fingerprint_);
    first->addWidget(copy);
    first->addStretch(1);
    auto *second = new QHBoxLayout;
    second->setSpacing(8);
    second->addWidget(mutedLabel(tr("Run on the host’s console:")));
    second->addWidget(command_);
    second->addStretch(1);
    layout->addLayout(first);
    layout->addLayout(second);
    connect(copy, &QPushButton::clicked, this, [this] { QApplication::clipboard()->setText(question_.fingerprint); });
    return row;
}

QWidget *HostKeyCard::compareRow()
{
    auto *row = new QWidget;
    pasted_->setObjectName(QStringLiteral("pasted"));
    pasted_->setFont(codeFont());
    pasted_->setAccessibleName(tr("Pasted fingerprint"));
    pasted_->setPlaceholderText(tr("SHA256:… from the console"));
    pasted_->setMaximumWidth(480);
    verdict_->setObjectName(QStringLiteral("verdict"));
    verdict_->hide();
    auto *go = new QPushButton(tr("Compare"));
    go->setAutoDefault(false);
    auto *layout = new QVBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    auto *first = new QHBoxLayout;
    first->addWidget(pasted_, 1);
    first->addWidget(go);
    first->addStretch();
    layout->addLayout(first);
    layout->addWidget(verdict_);
    connect(go, &QPushButton::clicked, this, &HostKeyCard::compare);
    connect(pasted_, &QLineEdit::returnPressed, this, &HostKeyCard::compare);
    connect(pasted_, &QLineEdit::textEdited, this, [this] { verdict_->hide(); });
    return row;
}

/// Below the card, so that a key that arrives late moves none of its buttons.
QWidget *HostKeyCard::othersRow()
{
    auto *row = new QWidget;
    trustAll_->setObjectName(QStringLiteral("trustAll"));
    trustAll_->setAutoDefault(true);
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(14, 0, 14, 0);
    layout->setSpacing(10);
    layout->addWidget(mutedLabel(tr("Also unknown:")), 0, Qt::AlignTop);
    others_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    others_->setWordWrap(true);
    others_->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    layout->addWidget(others_, 1);
    layout->addWidget(trustAll_, 0, Qt::AlignTop);
    row->hide();
    reading_.setSingleShot(true);
    reading_.setInterval(std::chrono::seconds(1));
    connect(&reading_, &QTimer::timeout, this, [this] { trustAll_->setEnabled(true); });
    connect(trustAll_, &QPushButton::clicked, this, &HostKeyCard::allTrusted);
    return row;
}

void HostKeyCard::setOthers(const std::vector<HostKeyQuestion> &others)
{
    QStringList lines;
    for (const HostKeyQuestion &other : others)
        lines << QStringLiteral("%1 (%2) %3 %4")
                     .arg(other.host, other.address, shortType(other.keyType), other.fingerprint);
    others_->setText(lines.join(u'\n'));
    others_->parentWidget()->setVisible(!others.empty());
    trustAll_->setText(tr("Trust these %1 keys").arg(others.size() + 1));
    trustAll_->setEnabled(false);
    reading_.start();
}

void HostKeyCard::ask(const HostKeyQuestion &question, const QString &place)
{
    question_ = question;
    const QString address =
        question.address == question.host ? QString() : QStringLiteral(" (%1)").arg(question.address);
    const QString headline = tr("Trust the host key of %1%2?").arg(question.host, address);
    card_->setHeadline(place.isEmpty() ? headline : tr("%1  ·  question %2").arg(headline, place));
    why_->setText(tr("This host key is not in your known_hosts file. Howdah sends no credentials to the host until you "
                     "trust the key."));
    card_->setAccessibleDescription(why_->text());
    keyType_->setChip({shortType(question.keyType), Tone::Neutral});
    fingerprint_->setText(question.fingerprint);
    fingerprint_->setCursorPosition(0);
    fingerprint_->setFixedWidth(fingerprint_->fontMetrics().horizontalAdvance(question.fingerprint) + 20);
    fingerprint_->setAccessibleName(tr("Fingerprint %1").arg(question.fingerprint));
    command_->setText(QStringLiteral("ssh-keygen -lf %1").arg(keyFile(question.keyType)));
    leaveOut_->setToolTip(tr("Howdah does not connect to %1 until you trust its host key.").arg(question.host));
    pasted_->clear();
    verdict_->hide();
    compareRow_->hide();
}

void HostKeyCard::compare()
{
    switch (matchFingerprint(pasted_->text(), question_.fingerprint)) {
    case FingerprintMatch::Same: Q_EMIT answered(true); return;
    case FingerprintMatch::Different:
        showVerdict(tr("The fingerprints do not match. Do not continue: this could be a man-in-the-middle attack."),
                    true);
        return;
    case FingerprintMatch::Unreadable:
        showVerdict(tr("This is not a SHA256 fingerprint. Paste the output of the command above."), false);
        return;
    }
}

void HostKeyCard::showVerdict(const QString &text, bool problem)
{
    QPalette colors = verdict_->palette();
    const Tokens &tokens = tokensOf(palette());
    colors.setColor(QPalette::WindowText, (problem ? tokens.problem : tokens.warn).text);
    verdict_->setPalette(colors);
    verdict_->setText(text);
    verdict_->show();
    pasted_->setFocus();
    pasted_->selectAll();
}

} // namespace howdah::ui
