#include "ui/wizard/hosts/host_row.h"

#include "ui/document/field_bindings.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/forms/finished_entry.h"
#include "ui/widgets/text.h"
#include "ui/wizard/hosts/host_edits.h"
#include "ui/wizard/hosts/host_situation.h"
#include "ui/wizard/hosts/words.h"

#include <QCheckBox>
#include <QClipboard>
#include <QCompleter>
#include <QGridLayout>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QToolButton>

#include <algorithm>

namespace howdah::ui {

namespace {

/// "Debian 13, 4 cores, 16 GiB".
QString systemText(const HostFacts &facts)
{
    QString system = facts.os.prettyName;
    system.remove(QStringLiteral(" GNU/Linux"));
    system.remove(QRegularExpression(QStringLiteral(R"( \([^)]*\)\s*$)")));
    QStringList parts{system.isEmpty() ? QStringLiteral("%1 %2").arg(facts.os.id, facts.os.versionId) : system};
    if (facts.cores > 0)
        parts << HostRow::tr("%1 CPU").arg(facts.cores);
    if (facts.memory > 0)
        parts << sizeText(facts.memory);
    return parts.join(QStringLiteral(", "));
}

/// Leaves what is being typed alone unless the stored value itself has changed.
void showStored(QLineEdit *line, QString &stored, const QString &value)
{
    if (stored == value)
        return;
    stored = value;
    line->setText(value);
    line->setToolTip(value);
}

} // namespace

HostRow::HostRow(Workspace &workspace, int index, QGridLayout &grid, const QStringList &aliases, QObject *parent)
    : QObject(parent),
      workspace_(workspace),
      index_(index),
      name_(new QLineEdit),
      address_(new QLineEdit),
      options_(new QPushButton(tr("Custom…"))),
      system_(new ElidedLabel({}, Qt::ElideRight)),
      status_(new ChipLabel),
      remove_(new QToolButton),
      widgets_{name_, address_}
{
    address_->setFont(codeFont());
    address_->setPlaceholderText(tr("IP or DNS name"));
    if (!aliases.isEmpty()) {
        auto *completer = new QCompleter(aliases, address_);
        completer->setCaseSensitivity(Qt::CaseInsensitive);
        completer->setFilterMode(Qt::MatchContains);
        address_->setCompleter(completer);
    }
    for (const Role role : allRoles) {
        auto *box = new QCheckBox(roleText(role));
        roles_.insert(role, box);
        widgets_ << box;
        connect(box, &QCheckBox::toggled, this, [this, role](bool on) {
            workspace_.document.edit(tr("Change roles"), {},
                                     [&](Project &project) { setRole(project, index_, role, on); });
        });
    }
    // No column's width depends on its content, so the results of a check move nothing.
    const int customWidth = options_->sizeHint().width();
    options_->setText(tr("Default…"));
    options_->setFixedWidth(std::max(customWidth, options_->sizeHint().width()));
    options_->setAutoDefault(false);
    system_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    status_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    remove_->setIcon(icon(QStringLiteral("edit-delete")));
    remove_->setAutoRaise(true);
    remove_->setFocusPolicy(Qt::StrongFocus);
    widgets_ << options_ << system_ << status_ << remove_;
    for (int column = 0; column < widgets_.size(); ++column) {
        grid.addWidget(widgets_[column], index + 1, column);
        widgets_[column]->installEventFilter(this);
        widgets_[column]->show();
    }

    connect(name_, &QLineEdit::returnPressed, this, [this] {
        address_->setFocus(Qt::TabFocusReason);
        store();
    });
    connect(address_, &QLineEdit::returnPressed, this, [this] {
        store();
        Q_EMIT addressEntered();
    });
    connect(options_, &QPushButton::clicked, this, &HostRow::optionsRequested);
    connect(remove_, &QToolButton::clicked, this, &HostRow::removalRequested);
}

const Host *HostRow::host() const
{
    const std::vector<Host> &hosts = workspace_.document.project().hosts;
    return index_ < static_cast<int>(hosts.size()) ? &hosts[static_cast<std::size_t>(index_)] : nullptr;
}

void HostRow::refresh()
{
    const Host *shown = host();
    if (shown == nullptr)
        return;
    const QString &name = shown->name;
    showStored(name_, storedName_, name);
    showStored(address_, storedAddress_, shown->address);
    if (!address_->hasFocus())
        address_->setCursorPosition(0); // long addresses differ at the start, long names at the end
    name_->setAccessibleName(tr("Name of host %1").arg(index_ + 1));
    address_->setAccessibleName(tr("Address of %1").arg(name));
    for (auto it = roles_.cbegin(); it != roles_.cend(); ++it) {
        FieldBindings::showTick(it.value(), shown->has(it.key()));
        it.value()->setAccessibleName(tr("%1 on %2").arg(roleText(it.key()), name));
    }
    const bool isCustom = shown->ssh != SshAccess() || !shown->clusterAddress.isEmpty() || shown->tags.noFailover;
    options_->setText(isCustom ? tr("Custom…") : tr("Default…"));
    options_->setAccessibleName(tr("SSH and options of %1").arg(name));
    options_->setAccessibleDescription(options_->text());
    remove_->setAccessibleName(tr("Remove %1").arg(name));
    remove_->setToolTip(remove_->accessibleName());

    const HostAnswer answer = workspace_.knowledge.answer(name);
    system_->setText(answer.facts && !answer.error ? systemText(*answer.facts) : QString());
    const HostSituation situation = situationOf(workspace_, index_);
    status_->setChip(stateChip(situation.state, situation.text));
    status_->setAccessibleName(tr("Status of %1: %2").arg(name, situation.text));
    status_->setToolTip(situation.reason);
}

void HostRow::store()
{
    if (host() == nullptr)
        return;
    const QString name = name_->text().trimmed();
    const QString address = address_->text().trimmed();
    name_->setModified(false);
    address_->setModified(false);
    if (name != storedName_.trimmed())
        workspace_.document.edit(tr("Rename host"), {}, [&](Project &project) { renameHost(project, index_, name); });
    if (address != storedAddress_.trimmed())
        workspace_.document.edit(tr("Change address"), {}, [&](Project &project) {
            project.hosts[static_cast<std::size_t>(index_)].address = address;
        });
}

void HostRow::discard()
{
    for (QWidget *one : std::as_const(widgets_)) {
        one->removeEventFilter(this);
        one->hide();
        one->setAccessibleName({});
        one->deleteLater();
    }
    deleteLater();
}

bool HostRow::handleKey(QLineEdit *line, const QKeyEvent &key)
{
    if (key.key() == Qt::Key_Escape) {
        line->setText(line == name_ ? storedName_ : storedAddress_);
        return true;
    }
    static const QRegularExpression separator(QStringLiteral(R"([\s,;])"));
    if (!key.matches(QKeySequence::Paste) || !QGuiApplication::clipboard()->text().trimmed().contains(separator))
        return false;
    Q_EMIT listPasted();
    return true;
}

bool HostRow::eventFilter(QObject *watched, QEvent *event)
{
    auto *line = qobject_cast<QLineEdit *>(watched);
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::MouseButtonPress)
        Q_EMIT selected();
    if (line != nullptr && leavesField(*event))
        store();
    return line != nullptr && event->type() == QEvent::KeyPress && handleKey(line, *static_cast<QKeyEvent *>(event));
}

} // namespace howdah::ui
